//! The release archive of the Mars chain's node.

use anyhow::Result;
use clap::Args;

use crate::dist::Out;
use crate::process::Run;
use crate::workspace::{Workspace, read};
use crate::{glibc, manual};

/// Write the release archive of the Mars chain's node for this machine's system, and print its path
///
/// It has the node and its library in bin/, as Cosmovisor expects them, the service file, the manual with all
/// runbooks, the licenses and the checksums of all of them.
#[derive(Args)]
pub struct DistNode {
    /// Address prefix of the chain; the binary is named PREFIXchaind
    #[arg(long, default_value = "mars")]
    prefix: String,
    #[command(flatten)]
    out: Out,
}

impl DistNode {
    pub fn run(self, workspace: &Workspace) -> Result<()> {
        workspace.script("engine/build").args(["--node", &self.prefix]).run()?;
        let node = format!("{}chaind", self.prefix);
        let mut files = manual::files(&workspace.root)?;
        for name in [node.as_str(), "libwasmvm.so"] {
            let file = workspace.root.join("engine/bin").join(name);
            glibc::require_supported(&file)?;
            files.insert(format!("bin/{name}"), read(file)?);
        }
        for (name, source) in [
            ("LICENSE", "LICENSE"),
            ("LICENSE.singlepass", "LICENSE.singlepass"),
            ("NOTICE", "engine/NOTICE"),
            ("mars-node.service", "deploy/mars-chain/mars-node.service"),
        ] {
            files.insert(name.into(), read(workspace.root.join(source))?);
        }
        let name = format!("{node}-{}", workspace.package("marsd")?.version);
        println!("{}", self.out.write(workspace, &name, files)?.display());
        Ok(())
    }
}
