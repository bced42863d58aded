# Written by hyperlane/tools/pin.ts from @hyperlane-xyz/registry@26.1.0.
mailbox: "0xc005dc82818d67AF737725bD4bf75435d065D239"
merkleTreeHook: "0x48e6c30B97748d1e2e03bf3e9FbE3890ca5f8CCA"
staticAggregationIsmFactory: "0x46FA191Ad972D9674Ed752B69f9659A0d7b22846"
staticMessageIdMultisigIsmFactory: "0xfA21D9628ADce86531854C2B7ef00F07394B0B69"
