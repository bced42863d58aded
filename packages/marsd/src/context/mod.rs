//! State shared by all commands: home directory, network, node and keys.

pub mod assets;
mod delegators;
mod globals;
mod keyring;
mod notices;
pub mod record;

use std::io::{self, IsTerminal, Write};
use std::ops::Deref;
use std::path::PathBuf;
use std::sync::Arc;

use mars_client::chain::Chain;
use mars_client::keyring::{Backend, Key, KeyInfo, Keyring, KeyringError};
use mars_client::network::Network;
use mars_client::tx::Signer;
use mars_client::{AccountId, Mars};
use mars_format::escape::escape_control;
use mars_format::subject::Subject;
use rand::Rng;

use crate::failure::Failure;
use crate::output::OutputFormat;
use crate::output::printer::Printer;

pub use self::globals::Globals;
use self::record::Record;

type Result<T, E = Failure> = std::result::Result<T, E>;

/// A transaction expires after this many blocks and up to half as many more, so that its outcome becomes certain.
const VALID_BLOCKS: u32 = 200;

const PASSPHRASE: &str = "MARSD_KEYRING_PASSPHRASE";

const BIP39_PASSPHRASE: &str = "MARSD_BIP39_PASSPHRASE";

const EXPORT_PASSPHRASE: &str = "MARSD_EXPORT_PASSPHRASE";

#[derive(Clone)]
pub struct Context {
    home: PathBuf,
    mars: Mars,
    pub subject: Arc<Subject>,
    pub printer: Arc<Printer>,
    pub record: Arc<Record>,
    pub globals: Globals,
}

/// A context serves wherever a library asks for a handle.
impl Deref for Context {
    type Target = Mars;

    fn deref(&self) -> &Mars {
        &self.mars
    }
}

/// Directory with the keys, the default network file and the embedded chain.
pub fn home(globals: &Globals) -> Result<PathBuf> {
    match &globals.home {
        Some(home) => Ok(home.clone()),
        None => std::env::home_dir()
            .map(|home| home.join(".marsd"))
            .ok_or_else(|| Failure::config("no home directory was found; set --home or MARSD_HOME")),
    }
}

impl Context {
    /// Loads the network file. It may be missing, unless it was named explicitly.
    pub fn new(globals: Globals) -> Result<Self> {
        let home = home(&globals)?;
        let network_path = match &globals.network {
            None => home.join("network.json"),
            Some(name) if is_plain_name(name) => home.join("networks").join(format!("{name}.json")),
            Some(file) => PathBuf::from(file),
        };
        let is_explicit = globals.network.is_some();
        let network =
            if is_explicit || network_path.exists() { Some(Network::load(&network_path)?) } else { None };
        let mars = Mars::open(network_path, network, globals.node.as_deref(), globals.chain_id.clone())?;
        let printer = Arc::new(Printer::new(Some(globals.style())));
        let record = Arc::new(Record::new(&home));
        Ok(Self { home, mars, subject: Arc::default(), printer, record, globals })
    }

    /// The same command, with another connection to the chain.
    pub fn on(&self, chain: Chain) -> Self {
        Self { mars: self.mars.on(chain), ..self.clone() }
    }

    /// The same command, which asks for nothing twice; see [`Chain::remembering`].
    pub fn remembering(&self) -> Self {
        self.on(self.chain().remembering())
    }

    /// The same command, with all queries at one block.
    pub async fn pinned(&self) -> Result<Self> {
        Ok(self.on(self.chain().pinned().await?))
    }

    /// A context that prints nothing, for commands that the user has not typed.
    pub fn muted(globals: &Globals) -> Result<Self> {
        let globals = Globals { output: OutputFormat::Json, ..globals.clone() };
        Ok(Self { printer: Arc::new(Printer::new(None)), ..Self::new(globals)? })
    }

    /// Finds the key given by `--from`, by name or address.
    pub fn key(&self, from: &str) -> Result<KeyInfo> {
        Ok(self.keyring()?.find(from, self.prefix())?)
    }

    /// A signer for this key that takes turns with other processes of marsd.
    pub fn signer(&self, chain_id: &str, key: &KeyInfo) -> Result<Signer> {
        let signer = Signer::new(self.chain().clone(), chain_id, self.prefix(), self.open(key)?)?;
        let lock = self.lock(chain_id, signer.address());
        // On another machine, or through a node that lags, a repeated command would otherwise sign the same bytes,
        // and take the first payment for its own.
        let blocks = VALID_BLOCKS + rand::thread_rng().gen_range(0..VALID_BLOCKS / 2);
        Ok(signer.with_lock_file(lock).valid_for(blocks.into()))
    }

    /// The file that is locked while an account sends on a chain.
    pub fn lock(&self, chain_id: &str, account: &AccountId) -> PathBuf {
        // The chain id comes from the node and must not lead out of the directory.
        let chain_name = chain_id.replace(|c: char| !c.is_ascii_alphanumeric() && c != '-', "_");
        self.home.join("locks").join(format!("{chain_name}-{account}"))
    }

    /// The given file, or the one called `default` in the home directory.
    pub fn file(&self, file: Option<PathBuf>, default: &str) -> PathBuf {
        file.unwrap_or_else(|| self.home.join(default))
    }

    pub fn open(&self, key: &KeyInfo) -> Result<Key> {
        let keyring = self.keyring()?;
        let passphrase = self.passphrase(&keyring)?;
        if passphrase.is_some() && std::env::var_os(PASSPHRASE).is_none() {
            self.chain().forget();
        }
        Ok(keyring.open(&key.name, passphrase.as_deref())?)
    }

    /// The passphrase of the file keyring, or none for the test keyring.
    pub fn passphrase(&self, keyring: &Keyring) -> Result<Option<String>> {
        match keyring.backend() {
            Backend::Test => Ok(None),
            Backend::File => secret(PASSPHRASE, "Passphrase of the keyring: ").map(Some),
        }
    }

    /// Like [`Context::passphrase`], but asks twice for the first key of a keyring.
    pub fn new_passphrase(&self, keyring: &Keyring) -> Result<Option<String>> {
        let first = keyring.backend() == Backend::File && keyring.list()?.is_empty();
        let passphrase = self.passphrase(keyring)?;
        if first
            && std::env::var_os(PASSPHRASE).is_none()
            && Some(ask_hidden("Repeat the passphrase: ")?) != passphrase
        {
            return Err(Failure::usage("the two passphrases differ; nothing was stored"));
        }
        Ok(passphrase)
    }

    /// The passphrase of a mnemonic. It is asked for twice, because a mistyped one gives a valid key too.
    pub fn bip39_passphrase(&self) -> Result<String> {
        let passphrase = secret(BIP39_PASSPHRASE, "BIP-39 passphrase: ")?;
        if passphrase.is_empty() {
            return Err(Failure::usage("the BIP-39 passphrase is empty; nothing was stored"));
        }
        if std::env::var_os(BIP39_PASSPHRASE).is_none() && ask_hidden("Repeat it: ")? != passphrase {
            return Err(Failure::usage("the two passphrases differ; nothing was stored"));
        }
        Ok(passphrase)
    }

    /// The passphrase of an exported key.
    pub fn export_passphrase(&self) -> Result<String> {
        secret(EXPORT_PASSPHRASE, "Passphrase of the exported key: ")
    }

    /// Resolves an address, the name of a key or the name of a contract of this network.
    pub fn address(&self, who: &str) -> Result<String> {
        let who = who.trim();
        match who.parse::<AccountId>() {
            // Upper case is valid too, but contracts compare addresses in lower case.
            Ok(address) if address.prefix() == self.prefix() => Ok(address.to_string().to_lowercase()),
            Ok(address) => Err(Failure::usage(format!(
                "{who} has the prefix {:?}; addresses of this network start with {:?}",
                address.prefix(),
                self.prefix()
            ))),
            Err(_) => {
                let contract = self.network_file().ok().and_then(|network| network.mars.contracts.get(who));
                let keyring = match (self.keyring(), contract) {
                    (Err(_), Some(contract)) => return Ok(contract.address.clone()),
                    (keyring, _) => keyring?,
                };
                match (keyring.show(who), contract) {
                    (Ok(key), None) => Ok(key.public.address(self.prefix())?.to_string()),
                    (Err(damaged @ KeyringError::Damaged { .. }), _) => Err(damaged.into()),
                    (Err(_), Some(contract)) => Ok(contract.address.clone()),
                    (Ok(key), Some(contract)) => Err(Failure::usage(format!(
                        "{who:?} is both a key ({}) and a contract ({}); use the address instead",
                        key.public.address(self.prefix())?,
                        contract.address
                    ))),
                    (Err(_), None) => Err(Failure::usage(format!(
                        "{who:?} is neither an address, nor a key in the keyring, nor a contract of this network"
                    ))),
                }
            }
        }
    }

    /// Asks for confirmation, after showing all that text output would have. Without a terminal, `--yes` is required.
    pub fn confirm(&self, question: &str, yes: bool) -> Result<()> {
        if yes {
            return Ok(());
        }
        if !io::stdin().is_terminal() {
            return Err(Failure::usage(format!(
                "{question} Standard input is not a terminal; confirm with --yes"
            )));
        }
        self.printer.release();
        let mut terminal = io::stderr().lock();
        let asked = write!(terminal, "{} [y/N] ", escape_control(question)).and_then(|()| terminal.flush());
        asked.map_err(|e| Failure::config(format!("the question {question:?} cannot be shown: {e}")))?;
        let mut answer = String::new();
        io::stdin().read_line(&mut answer).map_err(|e| Failure::config(format!("standard input: {e}")))?;
        self.chain().forget();
        if matches!(answer.trim(), "y" | "Y" | "yes") { Ok(()) } else { Err(Failure::Cancelled) }
    }
}

/// Whether this is the name of a network rather than a path to its file.
fn is_plain_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '-'))
}

/// Reads a secret from the environment, otherwise from the terminal.
fn secret(variable: &str, question: &str) -> Result<String> {
    match std::env::var(variable) {
        Ok(secret) => Ok(secret),
        Err(_) if !io::stdin().is_terminal() => Err(Failure::config(format!(
            "a passphrase is needed: set {variable}, or run in a terminal to be asked"
        ))),
        Err(_) => ask_hidden(question),
    }
}

fn ask_hidden(question: &str) -> Result<String> {
    rpassword::prompt_password(question)
        .map_err(|e| Failure::config(format!("the terminal cannot be read: {e}")))
}

#[cfg(test)]
impl Context {
    /// Has a stored network file, and knows only its assets.
    pub fn for_tests() -> Self {
        let network = concat!(env!("CARGO_MANIFEST_DIR"), "/../mars-client/tests/stored/0.1.0/network.json");
        let globals = Globals {
            home: None,
            network: Some(network.into()),
            node: None,
            chain_id: None,
            keyring_backend: None,
            output: OutputFormat::Text,
            quiet: false,
        };
        let context = Self::new(globals).unwrap();
        Self { mars: Mars::new(context.chain().clone(), context.network().clone()), ..context }
    }
}
