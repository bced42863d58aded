//! Keys on disk: a folder with one PEM file per key, which other tools can read.
//!
//! A key file contains two blocks. The public key (SubjectPublicKeyInfo) allows listing keys without a
//! passphrase. The private key is stored as PKCS#8 in the test keyring, and encrypted with scrypt and AES-256
//! in the file keyring.

use std::path::{Path, PathBuf};
use std::str::FromStr;
use std::sync::OnceLock;
use std::{fmt, fs, io};

use bip32::{DerivationPath, XPrv};
use bip39::{Language, Mnemonic};
use cosmrs::AccountId;
use k256::SecretKey;
use k256::ecdsa::signature::Signer as _;
use k256::ecdsa::{Signature, SigningKey};
use k256::elliptic_curve::zeroize::Zeroizing;
use pkcs8::{DecodePrivateKey, DecodePublicKey, EncodePrivateKey, EncodePublicKey, LineEnding};
use rand::RngCore;
use rand::rngs::OsRng;

use crate::io::{atomic_file, text};

/// The coin type of Cosmos chains in an HD path (SLIP-44).
pub const COIN_TYPE: u32 = 118;
const MAX_NAME: usize = 64;
const MIN_PASSPHRASE: usize = 8;

/// Errors of the keyring.
#[derive(Debug, thiserror::Error)]
pub enum KeyringError {
    #[error(
        "key name {name:?} is not allowed: 1 to {MAX_NAME} of the characters a-z A-Z 0-9 . _ -, the first a letter or digit"
    )]
    Name { name: String },
    #[error("key name {name:?} is not allowed: it looks like the address of another key")]
    Address { name: String },
    #[error("key {name:?} does not exist in {folder}", folder = folder.display())]
    NotFound { name: String, folder: PathBuf },
    #[error("no key in {folder} has the address {address}", folder = folder.display())]
    NoKeyOf { address: String, folder: PathBuf },
    #[error("key {name:?} already exists in {folder}; delete it first or choose another name", folder = folder.display())]
    Exists { name: String, folder: PathBuf },
    #[error("wrong passphrase for key {name:?}")]
    WrongPassphrase { name: String },
    #[error("the file keyring needs a passphrase")]
    PassphraseNeeded,
    #[error("a passphrase needs at least {MIN_PASSPHRASE} characters, this one has {found}")]
    PassphraseShort { found: usize },
    #[error("key file {path} is damaged: {reason}", path = path.display())]
    Damaged { path: PathBuf, reason: String },
    #[error("the mnemonic is not valid: {}", describe_mnemonic_error(.0))]
    Mnemonic(bip39::Error),
    #[error("HD path {path:?} is not valid: {reason}")]
    HdPath { path: String, reason: String },
    #[error("{0}")]
    Import(String),
    #[error("the system has no source of randomness: {0}")]
    Randomness(String),
    #[error("{path}: {source}", path = path.display())]
    Io { path: PathBuf, source: io::Error },
}

/// Describes an invalid mnemonic. Words are counted from 1.
fn describe_mnemonic_error(error: &bip39::Error) -> String {
    match error {
        bip39::Error::UnknownWord(index) => {
            format!("word {} is not in the word list", index.saturating_add(1))
        }
        other => other.to_string(),
    }
}

type Result<T> = std::result::Result<T, KeyringError>;

/// A mnemonic of 12 to 24 English BIP-39 words. It is wiped when dropped and never printed by `Debug`.
pub struct Words {
    text: Zeroizing<String>,
    passphrase: Zeroizing<String>,
    /// Computed with the first key and reused, because it takes 2,048 rounds of PBKDF2.
    seed: OnceLock<Zeroizing<[u8; 64]>>,
}

impl Words {
    /// Generates 24 words from 256 bits of the system's randomness.
    pub fn generate() -> Result<Self> {
        let mut entropy = Zeroizing::new([0u8; 32]);
        OsRng.try_fill_bytes(entropy.as_mut()).map_err(|e| KeyringError::Randomness(e.to_string()))?;
        let mnemonic =
            Mnemonic::from_entropy_in(Language::English, entropy.as_ref()).map_err(KeyringError::Mnemonic)?;
        Ok(Self {
            text: Zeroizing::new(mnemonic.to_string()),
            passphrase: Zeroizing::default(),
            seed: OnceLock::new(),
        })
    }

    /// Parses words separated by white space. Checks the words, their number and the checksum.
    pub fn parse(text: &str) -> Result<Self> {
        let spaced = Zeroizing::new(text.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase());
        Mnemonic::parse_in_normalized(Language::English, &spaced).map_err(KeyringError::Mnemonic)?;
        Ok(Self { text: spaced, passphrase: Zeroizing::default(), seed: OnceLock::new() })
    }

    /// Sets the BIP-39 passphrase, which is empty otherwise. Every passphrase gives other keys.
    #[must_use]
    pub fn with_passphrase(self, passphrase: String) -> Self {
        Self { text: self.text, passphrase: Zeroizing::new(passphrase), seed: OnceLock::new() }
    }

    /// The words, separated by spaces. Anyone who knows them owns the key.
    pub fn reveal(&self) -> &str {
        &self.text
    }

    /// Derives the key at `path`.
    pub fn derive(&self, path: &HdPath) -> Result<Key> {
        let mnemonic =
            Mnemonic::parse_in_normalized(Language::English, &self.text).map_err(KeyringError::Mnemonic)?;
        let seed = self.seed.get_or_init(|| Zeroizing::new(mnemonic.to_seed(self.passphrase.as_str())));
        let failed = |e: bip32::Error| KeyringError::HdPath { path: path.to_string(), reason: e.to_string() };
        let extended = XPrv::derive_from_path(seed.as_slice(), &path.0).map_err(failed)?;
        Ok(Key { secret: SecretKey::from(extended.private_key()) })
    }
}

impl fmt::Debug for Words {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Words(hidden)")
    }
}

/// A derivation path: `m/44'/118'/ACCOUNT'/0/INDEX` or any other BIP-32 path.
#[derive(Debug, Clone)]
pub struct HdPath(DerivationPath);

impl HdPath {
    /// The path used by Cosmos wallets for `account` and `index` (both below 2^31).
    pub fn cosmos(account: u32, index: u32) -> Result<Self> {
        format!("m/44'/{COIN_TYPE}'/{account}'/0/{index}").parse()
    }
}

impl FromStr for HdPath {
    type Err = KeyringError;

    fn from_str(path: &str) -> Result<Self> {
        DerivationPath::from_str(path)
            .map(Self)
            .map_err(|e| KeyringError::HdPath { path: path.to_string(), reason: e.to_string() })
    }
}

impl fmt::Display for HdPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A secp256k1 private key, wiped when dropped.
#[derive(Clone)]
pub struct Key {
    secret: SecretKey,
}

impl Key {
    /// Parses a private key of 32 bytes in hexadecimal.
    pub fn from_hex(hex_text: &str) -> Result<Self> {
        let not_a_key = || {
            KeyringError::Import(
                "a raw key must have 64 hexadecimal digits and be valid for secp256k1".into(),
            )
        };
        let bytes = Zeroizing::new(hex::decode(hex_text.trim()).map_err(|_| not_a_key())?);
        SecretKey::from_slice(&bytes).map(|secret| Self { secret }).map_err(|_| not_a_key())
    }

    /// The unencrypted private key as 64 hexadecimal digits.
    pub fn to_hex_unprotected(&self) -> Zeroizing<String> {
        Zeroizing::new(hex::encode(Zeroizing::new(self.secret.to_bytes())))
    }

    /// Decrypts a PKCS#8 PEM block.
    pub fn from_encrypted_pem(pem: &str, passphrase: &str) -> Result<Self> {
        SecretKey::from_pkcs8_encrypted_pem(pem.trim(), passphrase)
            .map(|secret| Self { secret })
            .map_err(|e| KeyringError::Import(format!("the passphrase does not open this key, or it is not an encrypted secp256k1 key in PKCS#8 PEM ({e})")))
    }

    /// Encrypts the private key as a PKCS#8 PEM block.
    pub fn to_encrypted_pem(&self, passphrase: &str) -> Result<Zeroizing<String>> {
        check_passphrase(passphrase)?;
        self.secret
            .to_pkcs8_encrypted_pem(OsRng, passphrase, LineEnding::LF)
            .map_err(|e| KeyringError::Import(format!("the key cannot be encrypted: {e}")))
    }

    /// The public key.
    pub fn public(&self) -> PublicKey {
        PublicKey(self.secret.public_key())
    }

    /// The key for use with `k256`.
    pub fn signing_key(&self) -> SigningKey {
        SigningKey::from(&self.secret)
    }

    /// Signs SHA-256(`bytes`) deterministically (RFC 6979). Returns the 64 bytes of the low-S signature.
    pub fn sign(&self, bytes: &[u8]) -> Vec<u8> {
        let signature: Signature = self.signing_key().sign(bytes);
        signature.to_vec()
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Key(of {})", hex::encode(self.public().to_bytes()))
    }
}

/// A secp256k1 public key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublicKey(k256::PublicKey);

impl PublicKey {
    /// The compressed key of 33 bytes.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.0.to_sec1_bytes().to_vec()
    }

    /// The account address: RIPEMD-160(SHA-256(compressed key)) in bech32 with `prefix`.
    pub fn address(&self, prefix: &str) -> std::result::Result<AccountId, crate::Error> {
        cosmrs::crypto::PublicKey::from(k256::ecdsa::VerifyingKey::from(&self.0))
            .account_id(prefix)
            .map_err(|e| crate::Error::Config(format!("address prefix {prefix:?}: {e}")))
    }
}

/// How a keyring stores its keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Backend {
    /// Encrypted with one passphrase, in `HOME/keyring-file`.
    File,
    /// Not encrypted, for test networks only, in `HOME/keyring-test`.
    Test,
}

impl FromStr for Backend {
    type Err = String;

    fn from_str(text: &str) -> std::result::Result<Self, String> {
        match text {
            "file" => Ok(Self::File),
            "test" => Ok(Self::Test),
            other => Err(format!("keyring backend {other:?} does not exist; use file or test")),
        }
    }
}

impl fmt::Display for Backend {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::File => "file",
            Self::Test => "test",
        })
    }
}

/// Name and public key of a stored key.
#[derive(Debug, Clone)]
pub struct KeyInfo {
    pub name: String,
    pub public: PublicKey,
}

/// A folder with keys.
#[derive(Debug, Clone)]
pub struct Keyring {
    folder: PathBuf,
    backend: Backend,
}

impl Keyring {
    /// The keyring of `backend` in `home`. Its folder is created with the first key.
    pub fn new(home: &Path, backend: Backend) -> Self {
        Self { folder: home.join(format!("keyring-{backend}")), backend }
    }

    /// The backend of this keyring.
    pub fn backend(&self) -> Backend {
        self.backend
    }

    /// Checks that a key can be stored under `name`, before the user is asked for a mnemonic or passphrase.
    pub fn require_free(&self, name: &str) -> Result<()> {
        if name.parse::<AccountId>().is_ok() {
            return Err(KeyringError::Address { name: name.into() });
        }
        match self.path(name)?.exists() {
            true => Err(KeyringError::Exists { name: name.into(), folder: self.folder.clone() }),
            false => Ok(()),
        }
    }

    /// Stores a key. All keys of the file keyring have the same passphrase, so a different one is rejected.
    pub fn add(&self, name: &str, key: &Key, passphrase: Option<&str>) -> Result<KeyInfo> {
        self.require_free(name)?;
        let path = self.path(name)?;
        let private = match self.backend {
            Backend::Test => key
                .secret
                .to_pkcs8_pem(LineEnding::LF)
                .map_err(|e| KeyringError::Import(format!("the key cannot be encoded: {e}")))?,
            Backend::File => {
                let passphrase = passphrase.ok_or(KeyringError::PassphraseNeeded)?;
                self.require_own_passphrase(passphrase)?;
                key.to_encrypted_pem(passphrase)?
            }
        };
        let public = key
            .public()
            .0
            .to_public_key_pem(LineEnding::LF)
            .map_err(|e| KeyringError::Import(format!("the public key cannot be encoded: {e}")))?;
        atomic_file::private_folder(&self.folder).map_err(|e| self.io(&self.folder, e))?;
        let content = Zeroizing::new(format!("{public}{}", *private));
        match atomic_file::create(&path, content.as_bytes(), 0o600) {
            Err(e) if e.kind() == io::ErrorKind::AlreadyExists => {
                Err(KeyringError::Exists { name: name.into(), folder: self.folder.clone() })
            }
            Err(e) => Err(self.io(&path, e)),
            Ok(()) => Ok(KeyInfo { name: name.into(), public: key.public() }),
        }
    }

    /// One key that opens is enough, because damage can look like a wrong passphrase.
    fn require_own_passphrase(&self, passphrase: &str) -> Result<()> {
        let mut outcome = Ok(());
        for key in self.list()? {
            match self.open(&key.name, Some(passphrase)) {
                Ok(_) => return Ok(()),
                Err(KeyringError::Damaged { .. }) => {}
                Err(error) => outcome = outcome.and(Err(error)),
            }
        }
        outcome
    }

    /// All keys that can be read, sorted by name. [`Keyring::unreadable`] has the others.
    pub fn list(&self) -> Result<Vec<KeyInfo>> {
        Ok(self.names()?.iter().filter_map(|name| self.show(name).ok()).collect())
    }

    /// The error for each key file that [`Keyring::list`] skips.
    pub fn unreadable(&self) -> Result<Vec<KeyringError>> {
        Ok(self.names()?.iter().filter_map(|name| self.show(name).err()).collect())
    }

    fn names(&self) -> Result<Vec<String>> {
        let entries = match fs::read_dir(&self.folder) {
            Err(e) if e.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
            other => other.map_err(|e| self.io(&self.folder, e))?,
        };
        let mut names = Vec::new();
        for entry in entries {
            let file_name = entry.map_err(|e| self.io(&self.folder, e))?.file_name();
            let name = file_name.to_str().and_then(|f| f.strip_suffix(".pem"));
            names.extend(name.filter(|name| is_name(name)).map(String::from));
        }
        names.sort();
        Ok(names)
    }

    /// Finds a key by name, without opening it.
    pub fn show(&self, name: &str) -> Result<KeyInfo> {
        let (public, _) = self.read(name)?;
        Ok(KeyInfo { name: name.into(), public })
    }

    /// Finds a key by name or by its address with `prefix`.
    pub fn find(&self, who: &str, prefix: &str) -> Result<KeyInfo> {
        // Addresses in upper case, as used in QR codes, are the same.
        if let Ok(address) = who.parse::<AccountId>() {
            for key in self.list()? {
                if key.public.address(prefix).is_ok_and(|own| own == address) {
                    return Ok(key);
                }
            }
            return Err(KeyringError::NoKeyOf { address: who.into(), folder: self.folder.clone() });
        }
        self.show(who)
    }

    /// Opens a private key. The test keyring ignores the passphrase.
    pub fn open(&self, name: &str, passphrase: Option<&str>) -> Result<Key> {
        let path = self.path(name)?;
        let (public, private) = self.read(name)?;
        let secret = match self.backend {
            Backend::Test => SecretKey::from_pkcs8_pem(&private)
                .map_err(|e| KeyringError::Damaged { path: path.clone(), reason: e.to_string() })?,
            Backend::File => {
                let passphrase = passphrase.ok_or(KeyringError::PassphraseNeeded)?;
                pkcs8::SecretDocument::from_pem(&private)
                    .map_err(|e| KeyringError::Damaged { path: path.clone(), reason: e.to_string() })?;
                SecretKey::from_pkcs8_encrypted_pem(&private, passphrase)
                    .map_err(|_| KeyringError::WrongPassphrase { name: name.into() })?
            }
        };
        let key = Key { secret };
        if key.public() != public {
            let reason = "the public key does not belong to the private key".into();
            return Err(KeyringError::Damaged { path, reason });
        }
        Ok(key)
    }

    /// Deletes a key permanently.
    pub fn delete(&self, name: &str) -> Result<()> {
        let path = self.path(name)?;
        match fs::remove_file(&path) {
            Err(e) if e.kind() == io::ErrorKind::NotFound => Err(self.not_found(name)),
            other => other.map_err(|e| self.io(&path, e)),
        }
    }

    /// Reads the public key and the private block of a key file.
    fn read(&self, name: &str) -> Result<(PublicKey, Zeroizing<String>)> {
        let path = self.path(name)?;
        let bytes = match fs::read(&path) {
            Err(e) if e.kind() == io::ErrorKind::NotFound => return Err(self.not_found(name)),
            other => Zeroizing::new(other.map_err(|e| self.io(&path, e))?),
        };
        let damaged = |reason: &str| KeyringError::Damaged { path: path.clone(), reason: reason.into() };
        let text = Zeroizing::new(text::decode(&bytes).map_err(|e| damaged(&e.to_string()))?);
        const END: &str = "-----END PUBLIC KEY-----\n";
        let end = text.find(END).ok_or_else(|| damaged("no public key"))?.saturating_add(END.len());
        let (public, private) = text.split_at(end);
        let public = k256::PublicKey::from_public_key_pem(public).map_err(|e| damaged(&e.to_string()))?;
        Ok((PublicKey(public), Zeroizing::new(private.to_string())))
    }

    fn path(&self, name: &str) -> Result<PathBuf> {
        if is_name(name) {
            Ok(self.folder.join(format!("{name}.pem")))
        } else {
            Err(KeyringError::Name { name: name.into() })
        }
    }

    fn not_found(&self, name: &str) -> KeyringError {
        KeyringError::NotFound { name: name.into(), folder: self.folder.clone() }
    }

    fn io(&self, path: &Path, source: io::Error) -> KeyringError {
        KeyringError::Io { path: path.into(), source }
    }
}

/// Names are plain file names, so that they cannot lead out of the folder or be hidden.
fn is_name(name: &str) -> bool {
    name.len() <= MAX_NAME
        && name.starts_with(|c: char| c.is_ascii_alphanumeric())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-'))
}

fn check_passphrase(passphrase: &str) -> Result<()> {
    let found = passphrase.chars().count();
    if found < MIN_PASSPHRASE { Err(KeyringError::PassphraseShort { found }) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    const ABANDON: &str =
        "abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon about";

    fn address(words: &str, index: u32, prefix: &str) -> String {
        let key = Words::parse(words).unwrap().derive(&HdPath::cosmos(0, index).unwrap()).unwrap();
        key.public().address(prefix).unwrap().to_string()
    }

    #[test]
    fn unknown_words_are_counted_from_one() {
        let words = ABANDON.replacen("abandon", "abondon", 1);
        assert_eq!(
            Words::parse(&words).unwrap_err().to_string(),
            "the mnemonic is not valid: word 1 is not in the word list"
        );
    }

    #[test]
    fn derives_published_addresses() {
        assert_eq!(address(ABANDON, 0, "cosmos"), "cosmos19rl4cm2hmr8afy4kldpxz3fka4jguq0auqdal4");
        let cosmjs = "special sign fit simple patrol salute grocery chicken wheat radar tonight ceiling";
        assert_eq!(address(cosmjs, 0, "cosmos"), "cosmos1jhg0e7s6gn44tfc5k37kr04sznyhedtc9rzys5");
        let faucet = "economy stock theory fatal elder harbor betray wasp final emotion task crumble siren \
                      bottom lizard educate guess current outdoor pair theory focus wife stone";
        assert_eq!(address(faucet, 0, "cosmos"), "cosmos1pkptre7fdkl6gfrzlesjjvhxhlc3r4gmmk8rs6");
        assert_ne!(address(faucet, 1, "cosmos"), address(faucet, 0, "cosmos"));
        assert!(address(ABANDON, 0, "mars").starts_with("mars19rl4cm2hmr8afy4kldpxz3fka4jguq0a"));
    }

    #[test]
    fn passphrases_follow_bip39() {
        let seed = |passphrase: &str| {
            let words = Words::parse(ABANDON).unwrap().with_passphrase(passphrase.into());
            words.derive(&HdPath::cosmos(0, 0).unwrap()).unwrap();
            hex::encode(words.seed.get().unwrap().as_slice())
        };
        // The first test vector of the standard.
        assert!(
            seed("TREZOR").starts_with("c55257c360c07c72029aebc1b53c05ed0362ada38ead3e3e9efa3708e5349553")
        );
        assert_eq!(seed("caf\u{e9}"), seed("cafe\u{301}"));
    }

    #[test]
    fn a_truncated_key_is_not_taken_for_a_wrong_passphrase() {
        let home = tempfile::tempdir().unwrap();
        let ring = Keyring::new(home.path(), Backend::File);
        let (key, passphrase) = (Key::from_hex(&"11".repeat(32)).unwrap(), Some("correct horse"));
        ring.add("first", &key, passphrase).unwrap();
        let path = ring.path("first").unwrap();
        let whole = fs::read(&path).unwrap();
        fs::write(&path, &whole[..whole.len() - 60]).unwrap();
        assert!(matches!(ring.open("first", passphrase), Err(KeyringError::Damaged { .. })));
        ring.add("second", &key, passphrase).unwrap();
    }

    #[test]
    fn mnemonics_are_validated() {
        let wrong_checksum = ABANDON.replace("about", "abandon");
        assert!(matches!(
            Words::parse(&wrong_checksum),
            Err(KeyringError::Mnemonic(bip39::Error::InvalidChecksum))
        ));
        assert!(matches!(
            Words::parse("abandon about"),
            Err(KeyringError::Mnemonic(bip39::Error::BadWordCount(2)))
        ));
        assert!(matches!(
            Words::parse(&ABANDON.replace("about", "mars")),
            Err(KeyringError::Mnemonic(bip39::Error::UnknownWord(11)))
        ));
        let fresh = Words::generate().unwrap();
        assert_eq!(fresh.reveal().split(' ').count(), 24);
        assert_ne!(fresh.reveal(), Words::generate().unwrap().reveal());
        assert_eq!(format!("{fresh:?}"), "Words(hidden)");
        assert!(Words::parse(&format!("  {}\n", ABANDON.to_uppercase().replace(' ', "\n "))).is_ok());
    }

    #[test]
    fn refuses_invalid_hd_paths() {
        assert!(HdPath::cosmos(1 << 31, 0).is_err());
        assert!("44/118".parse::<HdPath>().is_err());
        assert_eq!(HdPath::cosmos(2, 7).unwrap().to_string(), "m/44'/118'/2'/0/7");
    }

    #[test]
    fn test_keyring_stores_keys_in_private_files() {
        let home = tempfile::tempdir().unwrap();
        let ring = Keyring::new(home.path(), Backend::Test);
        assert!(ring.list().unwrap().is_empty());
        let key = Words::parse(ABANDON).unwrap().derive(&HdPath::cosmos(0, 0).unwrap()).unwrap();
        ring.add("minter", &key, None).unwrap();
        assert!(matches!(ring.add("minter", &key, None), Err(KeyringError::Exists { .. })));
        let path = home.path().join("keyring-test/minter.pem");
        assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o600);
        assert_eq!(fs::metadata(path.parent().unwrap()).unwrap().permissions().mode() & 0o777, 0o700);
        assert_eq!(ring.open("minter", None).unwrap().to_hex_unprotected(), key.to_hex_unprotected());
        let own = key.public().address("mars").unwrap().to_string();
        assert_eq!(ring.find(&own, "mars").unwrap().name, "minter");
        assert_eq!(ring.find(&own.to_uppercase(), "mars").unwrap().name, "minter");
        assert!(matches!(ring.find(&address(ABANDON, 1, "mars"), "mars"), Err(KeyringError::NoKeyOf { .. })));
        let left: Vec<_> = fs::read_dir(path.parent().unwrap()).unwrap().collect();
        assert_eq!(left.len(), 1, "no temporary file is left");
        ring.delete("minter").unwrap();
        assert!(matches!(ring.delete("minter"), Err(KeyringError::NotFound { .. })));
        assert!(matches!(ring.open("minter", None), Err(KeyringError::NotFound { .. })));
    }

    #[test]
    fn file_keyring_has_a_single_passphrase() {
        let home = tempfile::tempdir().unwrap();
        let ring = Keyring::new(home.path(), Backend::File);
        let key = Key::from_hex(&"11".repeat(32)).unwrap();
        assert!(matches!(ring.add("owner", &key, None), Err(KeyringError::PassphraseNeeded)));
        assert!(matches!(
            ring.add("owner", &key, Some("1234567")),
            Err(KeyringError::PassphraseShort { found: 7 })
        ));
        ring.add("owner", &key, Some("correct horse")).unwrap();
        let text = fs::read_to_string(home.path().join("keyring-file/owner.pem")).unwrap();
        assert!(text.contains("-----BEGIN ENCRYPTED PRIVATE KEY-----"));
        assert_eq!(ring.open("owner", Some("correct horse")).unwrap().public(), key.public());
        assert!(matches!(ring.open("owner", Some("wrong horse")), Err(KeyringError::WrongPassphrase { .. })));
        let other = Key::from_hex(&"22".repeat(32)).unwrap();
        assert!(matches!(
            ring.add("guardian", &other, Some("another horse")),
            Err(KeyringError::WrongPassphrase { .. })
        ));
        assert_eq!(ring.list().unwrap().len(), 1);
    }

    #[test]
    fn replaced_public_key_is_detected() {
        let home = tempfile::tempdir().unwrap();
        let ring = Keyring::new(home.path(), Backend::Test);
        for (name, byte) in [("minter", "11"), ("attacker", "22")] {
            ring.add(name, &Key::from_hex(&byte.repeat(32)).unwrap(), None).unwrap();
        }
        let file = |name: &str| home.path().join(format!("keyring-test/{name}.pem"));
        let split = |name: &str| {
            let text = fs::read_to_string(file(name)).unwrap();
            let at = text.find("-----BEGIN PRIVATE").unwrap();
            (text[..at].to_string(), text[at..].to_string())
        };
        fs::write(file("minter"), split("attacker").0 + &split("minter").1).unwrap();
        assert!(matches!(ring.open("minter", None), Err(KeyringError::Damaged { .. })));
    }

    #[test]
    fn names_cannot_leave_the_folder() {
        let ring = Keyring::new(Path::new("/nowhere"), Backend::Test);
        let long = "a".repeat(65);
        for name in ["", "..", ".hidden", "../minter", "a/b", "a b", "-from", "ünter", "a\0", long.as_str()]
        {
            assert!(matches!(ring.show(name), Err(KeyringError::Name { .. })), "{name:?}");
        }
        assert!(matches!(ring.show("feeder-1.old_2"), Err(KeyringError::NotFound { .. })));
    }

    #[test]
    fn exported_keys_can_be_imported() {
        let key = Key::from_hex(&"0f".repeat(32)).unwrap();
        let pem = key.to_encrypted_pem("correct horse").unwrap();
        assert_eq!(Key::from_encrypted_pem(&pem, "correct horse").unwrap().public(), key.public());
        assert!(Key::from_encrypted_pem(&pem, "wrong horse").is_err());
        assert!(Key::from_hex(&"00".repeat(32)).is_err());
        assert!(Key::from_hex("11").is_err());
        assert_eq!(*key.to_hex_unprotected(), "0f".repeat(32));
        assert!(!format!("{key:?}").contains("0f0f"));
    }
}
