//! Chooses the keyring. Only the user, and never a network file, can expose a real key.

use mars_client::keyring::{Backend, Keyring};
use mars_deploy::deployment::is_for_tests;

use super::{Context, Result};
use crate::failure::Failure;

impl Context {
    /// The keyring that the user has named, or else the network file's, or else the encrypted one.
    pub fn keyring(&self) -> Result<Keyring> {
        let backend = self.globals.keyring_backend.map_or_else(|| self.default_backend(), Ok)?;
        Ok(Keyring::new(&self.home, backend))
    }

    fn default_backend(&self) -> Result<Backend> {
        let Ok(network) = self.network_file() else { return Ok(Backend::File) };
        let Some(name) = &network.mars.keyring_backend else { return Ok(Backend::File) };
        match name.parse().map_err(Failure::config)? {
            // Switching to the other keyring instead would hide the user's keys.
            Backend::Test if !is_for_tests(network) => Err(Failure::config(format!(
                "{} is not a test network, but {} chooses the test keyring, which is not encrypted; remove \
                 mars.keyring_backend from that file to use the encrypted keyring, or pass --keyring-backend test",
                network.chain_id,
                self.network_path().display()
            ))),
            backend => Ok(backend),
        }
    }

    /// A key that exists elsewhere may hold real funds, so it is stored unencrypted only on request.
    pub fn require_safe_import(&self, keyring: &Keyring) -> Result<()> {
        if keyring.backend() == Backend::Test && self.globals.keyring_backend.is_none() {
            return Err(Failure::config(format!(
                "the key would be stored unencrypted, because {} chooses the test keyring; pass \
                 --keyring-backend file to encrypt it, or --keyring-backend test if it is only for tests",
                self.network_path().display()
            )));
        }
        Ok(())
    }
}
