# Written by hyperlane/tools/pin.ts from @hyperlane-xyz/registry@26.1.0.
mailbox: "0x5b6CFf85442B851A8e6eaBd2A4E4507B5135B3B0"
merkleTreeHook: "0x9ff6ac3dAf63103620BBf76136eA1AFf43c2F612"
staticAggregationIsmFactory: "0xF588129ed84F219A1f0f921bE7Aa1B2176516858"
staticMessageIdMultisigIsmFactory: "0x90e1F9918F304645e4F6324E5C0EAc70138C84Ce"
