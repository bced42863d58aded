use std::io;
use std::io::{IsTerminal, Write};
use std::path::Path;

use mars_client::keyring::{HdPath, Key, KeyringError, Words};
use mars_client::text;
use serde_json::json;

use crate::args::keys::{Add, Delete, Export, Import, Keys, Show};
use crate::context::Context;
use crate::failure::Failure;
use crate::failure::Outcome;
use crate::output::{Output, OutputFormat, say};
use crate::render::keys::{key_json, public_json, shown};
use crate::render::table::list;

impl Keys {
    pub fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Add(add) => add.run(context),
            Self::List => show_list(context),
            Self::Show(show) => show.run(context),
            Self::Import(import) => import.run(context),
            Self::Export(export) => export.run(context),
            Self::Delete(delete) => delete.run(context),
        }
    }
}

impl Add {
    fn run(self, context: &Context) -> Outcome {
        let path = match self.hd_path {
            Some(path) => path,
            None => HdPath::cosmos(self.account, self.index)?,
        };
        let keyring = context.keyring()?;
        keyring.require_free(&self.name)?;
        let words = if self.recover { read_mnemonic()? } else { Words::generate()? };
        let (words, needed) = match self.bip39_passphrase {
            true => {
                (words.with_passphrase(context.bip39_passphrase()?), "24 words and your BIP-39 passphrase")
            }
            false => (words, "24 words"),
        };
        let key = words.derive(&path)?;
        let info = keyring.add(&self.name, &key, context.new_passphrase(&keyring)?.as_deref())?;
        if !self.recover && !self.no_backup {
            // Not on standard output, which may be redirected to a file or log.
            let shown = writeln!(
                io::stderr(),
                "Write these {needed} down. Anyone who has them owns the key, and they cannot be recovered.\n\n{}\n",
                words.reveal()
            );
            shown.map_err(|e| {
                let name = &self.name;
                Failure::config(format!(
                    "key {name} is stored, but its mnemonic cannot be shown: {e}; delete the key and add it again"
                ))
            })?;
        }
        shown(context, &info)
    }
}

fn read_mnemonic() -> Result<Words, Failure> {
    let text = if io::stdin().is_terminal() {
        rpassword::prompt_password("Words: ")
            .map_err(|e| Failure::config(format!("the terminal cannot be read: {e}")))?
    } else {
        text::read("mnemonic", Path::new("-"))?
    };
    Ok(Words::parse(&text)?)
}

fn show_list(context: &Context) -> Outcome {
    let keyring = context.keyring()?;
    for error in keyring.unreadable()? {
        match context.globals.output {
            OutputFormat::Text => say(format_args!("warning: {error}")),
            OutputFormat::Json => say(json!({"warning": error.to_string()})),
        }
    }
    let keys = keyring.list()?;
    let mut json = Vec::new();
    let mut rows = Vec::new();
    for key in &keys {
        json.push(key_json(context, key)?);
        rows.push([key.name.clone(), key.public.address(context.prefix())?.to_string()]);
    }
    if rows.is_empty() {
        context.say(format!("no keys in the {} keyring", keyring.backend()));
        return Ok(Output::new(json.into(), ""));
    }
    Ok(Output::new(json.into(), list(&["name", "address"], rows)))
}

impl Show {
    fn run(self, context: &Context) -> Outcome {
        let key = context.key(&self.name)?;
        if self.address {
            return Ok(Output::plain(key.public.address(context.prefix())?));
        }
        if self.pubkey {
            let json = public_json(&key);
            return Ok(Output::new(json.clone(), json));
        }
        shown(context, &key)
    }
}

impl Import {
    fn run(self, context: &Context) -> Outcome {
        let keyring = context.keyring()?;
        keyring.require_free(&self.name)?;
        let text = text::read("key file", &self.file)?;
        let key = if self.raw.unarmored_hex {
            Key::from_hex(&text)?
        } else {
            Key::from_encrypted_pem(&text, &context.export_passphrase()?)?
        };
        let info = keyring.add(&self.name, &key, context.new_passphrase(&keyring)?.as_deref())?;
        shown(context, &info)
    }
}

impl Export {
    fn run(self, context: &Context) -> Outcome {
        let key = context.open(&context.key(&self.name)?)?;
        if self.raw.unarmored_hex {
            return Ok(Output::plain(key.to_hex_unprotected().as_str()));
        }
        Ok(Output::plain(key.to_encrypted_pem(&context.export_passphrase()?)?.as_str()))
    }
}

impl Delete {
    fn run(self, context: &Context) -> Outcome {
        let keyring = context.keyring()?;
        let address = match keyring.show(&self.name) {
            Err(KeyringError::Damaged { .. }) => None,
            key => Some(key?.public.address(context.prefix())?.to_string()),
        };
        let json = json!({"deleted": self.name, "address": address});
        let address = address.as_deref().unwrap_or("damaged");
        context.confirm(&format!("Delete key {} ({address}) permanently?", self.name), self.yes)?;
        keyring.delete(&self.name)?;
        Ok(Output::new(json, format!("deleted {} ({address})", self.name)))
    }
}
