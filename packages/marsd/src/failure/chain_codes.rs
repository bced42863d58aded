//! Explains the chain's error codes, which the SDK only documents in its source.

/// Codes of the SDK and its wasm module, with advice.
const CHAIN_CODES: &[(&str, u32, &str)] = &[
    (
        "sdk",
        2,
        "The transaction cannot be decoded: it is for another kind of chain, or was damaged in transit.",
    ),
    ("sdk", 3, "The sequence is not valid: another transaction of this account came first. Send it again."),
    (
        "sdk",
        4,
        "Unauthorized: the signature is not that of the sender, or is for another chain id or account number.",
    ),
    ("sdk", 5, "The balance does not cover the amount plus the fee."),
    ("sdk", 6, "The node does not know this request, or a simulation failed; its text says why."),
    ("sdk", 7, "An address is not valid: wrong prefix, length or checksum."),
    ("sdk", 8, "The public key is not valid or does not belong to the address."),
    (
        "sdk",
        9,
        "The account does not exist on the chain: it has never had a coin for fees. USDM and XMS do not count.",
    ),
    ("sdk", 10, "The coins are not valid: denoms must be sorted and unique, and amounts must not be zero."),
    ("sdk", 11, "Out of gas: the limit was too low. Use --gas auto, or a higher --gas or --gas-adjustment."),
    ("sdk", 12, "The note is longer than the chain allows (256 characters)."),
    ("sdk", 13, "The fee is lower than the node accepts. Raise --gas-prices or --fees."),
    ("sdk", 14, "The transaction has more signatures than the chain allows."),
    ("sdk", 15, "A signature is missing."),
    ("sdk", 16, "The chain could not encode its response as JSON."),
    ("sdk", 17, "JSON in the transaction cannot be parsed."),
    ("sdk", 18, "The request is not valid; its text says which field."),
    ("sdk", 19, "The node already has this transaction. Wait for it to be included."),
    ("sdk", 20, "The node's mempool is full. Send the transaction again later."),
    ("sdk", 21, "The transaction is larger than the chain allows."),
    ("sdk", 22, "Not found."),
    ("sdk", 23, "The password of the node's own key is wrong."),
    ("sdk", 24, "The transaction is not signed by the right account."),
    ("sdk", 25, "The gas adjustment is not valid."),
    ("sdk", 26, "The block height is not valid or not kept by this node."),
    ("sdk", 27, "The version is not valid."),
    ("sdk", 28, "Wrong chain id: the transaction is signed for another chain."),
    ("sdk", 29, "A value has the wrong type."),
    ("sdk", 30, "The transaction's timeout height has passed. Send it again."),
    ("sdk", 31, "The transaction has extension options that this chain does not support."),
    ("sdk", 32, "Wrong sequence: another transaction of this account came first. Send it again."),
    ("sdk", 33, "The chain could not encode a message."),
    ("sdk", 34, "The chain could not decode a message: it does not know its type."),
    ("sdk", 35, "The chain found an error in its own logic. Nothing was changed."),
    ("sdk", 36, "Two parts of the transaction contradict each other."),
    ("sdk", 37, "The chain does not support this."),
    ("sdk", 38, "Not found on this chain."),
    ("sdk", 39, "The node could not read or write its files."),
    ("sdk", 40, "The node's app.toml is not valid."),
    ("sdk", 41, "The gas limit is not valid; it cannot be higher than that of a block."),
    ("sdk", 42, "The transaction's timeout timestamp has passed. Send it again."),
    ("undefined", 1, "An error without a code; its text says what happened."),
    ("undefined", 111_222, "The chain's own code failed while running the transaction. Nothing was changed."),
    (
        "wasm",
        2,
        "The code was not stored: it does not pass the checks. marsd wasm check FILE names the cause.",
    ),
    ("wasm", 3, "A contract already exists at this address: it has the same code, creator and salt."),
    ("wasm", 4, "The contract rejected the instantiation; its own error comes first in the text."),
    ("wasm", 5, "The contract rejected the call; its own error comes first in the text."),
    ("wasm", 6, "The contract needs more gas than it was given. Use --gas auto, or a higher --gas."),
    ("wasm", 7, "The genesis state of the wasm module is not valid."),
    ("wasm", 8, "The contract or code does not exist."),
    ("wasm", 9, "The contract rejected the query, or does not support it."),
    ("wasm", 10, "The contract sent an invalid message."),
    ("wasm", 11, "The contract rejected the migration; its own error comes first in the text."),
    ("wasm", 12, "A required field is empty."),
    ("wasm", 13, "A field is longer or larger than the chain allows."),
    ("wasm", 14, "A field is not valid; the text says which."),
    ("wasm", 15, "The same entry appears twice."),
    ("wasm", 16, "The contract has reached its maximum number of IBC channels."),
    ("wasm", 17, "The contract does not support this: it lacks the entry point."),
    ("wasm", 18, "The code could not be pinned in memory."),
    ("wasm", 19, "The code could not be unpinned."),
    ("wasm", 20, "The contract sent a message that this chain does not know."),
    ("wasm", 21, "The contract emitted an invalid event."),
    ("wasm", 22, "The contract does not exist."),
    ("wasm", 27, "Queries between contracts are nested too deeply."),
    ("wasm", 28, "The code does not exist."),
    ("wasm", 29, "The virtual machine failed while running the contract. Nothing was changed."),
    ("wasm", 30, "Calls between contracts are nested too deeply."),
    ("wasm", 31, "The node could not load its pinned codes."),
];

/// Explains a code of the chain.
pub fn chain_code(codespace: &str, code: u32) -> Option<&'static str> {
    CHAIN_CODES
        .iter()
        .find(|(space, number, _)| *space == codespace && *number == code)
        .map(|(_, _, text)| *text)
}

pub fn chain_codes() -> impl Iterator<Item = (&'static str, u32, &'static str)> {
    CHAIN_CODES.iter().copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_are_unique_and_sorted() {
        assert!(CHAIN_CODES.is_sorted_by(|a, b| (a.0, a.1) < (b.0, b.1)));
        assert!(chain_code("sdk", 32).unwrap().contains("sequence"));
        assert_eq!(chain_code("wasm", 999), None);
    }
}
