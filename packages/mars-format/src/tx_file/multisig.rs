//! How many members of a multisig have signed.

use std::fmt;

use mars_client::proto::cosmos::tx::v1beta1::SignerInfo;
use mars_client::proto::cosmos::tx::v1beta1::mode_info::Sum;
use mars_codec::tx::PubKey;

use crate::figures::{count, length};

pub struct Multisig {
    pub signed: u64,
    pub threshold: u64,
    members: usize,
}

impl Multisig {
    pub fn of(signer: &SignerInfo) -> Option<Self> {
        match (PubKey::decode(signer.public_key.as_ref()?).ok()?, signer.mode_info.as_ref()?.sum.as_ref()?) {
            (PubKey::Multisig { threshold, keys }, Sum::Multi(signed)) => Some(Self {
                signed: length(signed.mode_infos.len()),
                threshold: threshold.into(),
                members: keys.len(),
            }),
            _ => None,
        }
    }
}

impl fmt::Display for Multisig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of a {}-of-{} multisig", count(self.signed, "member"), self.threshold, self.members)
    }
}
