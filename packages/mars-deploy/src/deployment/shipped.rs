//! The files of `deploy/`, for tests.

use std::fs;
use std::path::{Path, PathBuf};

use super::Deployment;

pub const ADDRESS: &str = "mars1q6e7c2lzc5fc6xp9fc98lws9gjaxrdkanftlfe";

pub fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../deploy").join(name)
}

pub fn local() -> Deployment {
    Deployment::load(&path("local.toml")).unwrap()
}

/// A file that extends the shipped one called `name` with `text`.
pub fn extended(name: &str, text: &str) -> mars_client::Result<Deployment> {
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, format!("extends = {:?}\n{text}", path(name))).unwrap();
    Deployment::load(file.path())
}

/// The file for real networks, with [`ADDRESS`] for every account.
pub fn mainnet() -> Deployment {
    let names = ["deployer", "guardian", "feeder1", "feeder2", "feeder3", "feeder4", "feeder5"];
    let accounts = names.map(|name| format!("{name} = '{ADDRESS}'\n")).concat();
    extended("mainnet.toml", &format!("bond = {{ amount = '1XMS' }}\n[accounts]\n{accounts}")).unwrap()
}
