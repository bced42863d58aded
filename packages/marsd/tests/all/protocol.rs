//! Drives a deployed protocol with command lines.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use assert_cmd::assert::Assert;
use mars_client::network::Network;
use serde_json::Value;

use crate::bench::{Home, text};

pub const DAY: u64 = 86_400;

pub struct Protocol {
    pub home: Home,
}

impl Protocol {
    /// Lays the home folder out like an unpacked release.
    pub fn new(home: Home) -> Self {
        let (mars, root) = (Self { home }, Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."));
        for folder in ["artifacts", "deploy"] {
            fs::create_dir_all(mars.path(folder)).unwrap();
        }
        for file in
            ["deploy/local.toml", "deploy/bridge.toml", "deploy/hyperlane.toml", "deploy/mainnet.toml"]
        {
            fs::copy(root.join(file), mars.path(file)).unwrap();
        }
        let archive = root.join("prebuilt/contracts.tar.xz");
        assert!(
            Command::new("tar")
                .arg("-xJf")
                .arg(archive)
                .arg("-C")
                .arg(mars.path("artifacts"))
                .status()
                .unwrap()
                .success()
        );
        mars
    }

    /// Fills in the blanks of `deploy/mainnet.toml`, and saves it as `deploy/launch.toml`.
    pub fn write_launch_file(&self) {
        let mut file = String::new();
        for line in fs::read_to_string(self.path("deploy/mainnet.toml")).unwrap().lines() {
            match line.split_once(" = \"FILL IN") {
                Some((name, _)) => {
                    let key = name.replace("feeder4", "faucet").replace("feeder5", "staker");
                    file += &format!("{name} = {}\n", self.run(&format!("keys show {key}"))["address"]);
                }
                // The embedded chain has no validators to bond with.
                None if ["[bond]", "amount =", "validators ="]
                    .iter()
                    .any(|start| line.starts_with(start)) => {}
                None => file += &format!("{line}\n"),
            }
        }
        fs::write(self.path("deploy/launch.toml"), file).unwrap();
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.home.folder.path().join(name)
    }

    pub fn network(&self) -> Network {
        Network::load(&self.path("network.json")).unwrap()
    }

    fn succeeds(&self, line: &str) -> Assert {
        self.home.run(&line.split(' ').collect::<Vec<_>>()).current_dir(self.path(".")).assert().success()
    }

    /// The result of a command, as JSON.
    pub fn run(&self, line: &str) -> Value {
        serde_json::from_slice(&self.succeeds(&format!("{line} --output json")).get_output().stdout).unwrap()
    }

    /// All that a command prints.
    pub fn text(&self, line: &str) -> String {
        let assert = self.succeeds(line);
        text(&assert.get_output().stderr) + &text(&assert.get_output().stdout)
    }

    /// One of `doctor`'s checks, whatever the others find.
    pub fn doctor_check(&self, name: &str) -> Value {
        let output = self.home.run(&["doctor", "--output", "json"]).output().unwrap();
        let found: Value = serde_json::from_slice(&output.stdout).unwrap();
        found["checks"].as_array().unwrap().iter().find(|it| it["check"] == name).unwrap().clone()
    }

    pub fn feed(&self, prices: &str) {
        self.run(&format!("tx oracle feed {prices} --from feeder1 --from feeder2 --from feeder3"));
    }

    /// Saves a proposal template as `KIND.toml`.
    pub fn template(&self, kind: &str) {
        fs::write(self.path(&format!("{kind}.toml")), self.text(&format!("tx gov template {kind}"))).unwrap();
    }

    /// Passes and queues a proposal at the test pace. Returns its id.
    pub fn queue(&self, file: &str) -> String {
        let proposed = self.run(&format!("tx gov propose {file} --from voter"));
        let id = proposed["receipt"]["proposal"].as_str().unwrap();
        self.run("dev mine 2");
        self.run(&format!("tx gov vote {id} for --from voter"));
        self.run("dev mine 15");
        self.run(&format!("tx gov queue {id} --from voter"));
        id.into()
    }

    pub fn enact(&self, file: &str) {
        let id = self.queue(file);
        self.run("dev mine 10");
        self.run(&format!("tx gov execute {id} --from keeper"));
    }

    /// A loan just ahead in the block makes a lender's `provide` fail, instead of taking more of the lender's notes.
    /// The pool must hold about 9,000 USDM and 1,000 notes.
    pub fn assert_provide_is_limited(&self, maturity: &str) {
        let notes = || units(&self.run(&format!("query notes account {maturity} minter"))["notes"]);
        let provide = format!("tx notes provide {maturity} 500USDM --from minter");
        self.run(&format!("tx notes lend {maturity} 900USDM --from minter"));
        let before = notes();
        self.run("dev automine off");
        self.run(&format!("tx notes borrow {maturity} 3000USDM --collateral 1BTC --from staker --no-wait"));
        self.run(&format!("{provide} --no-wait"));
        self.run("dev mine");
        self.run("dev automine on");
        assert_eq!(notes(), before);

        let max = units(&self.run(&format!("{provide} --dry-run"))["expected"]["max_notes"]);
        self.run(&provide);
        assert!((max * 97 / 100..max).contains(&(before - notes())), "at most {max} of {before}");
    }
}

pub fn units(amount: &Value) -> u128 {
    amount.as_str().unwrap().parse().unwrap()
}
