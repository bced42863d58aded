# Written by hyperlane/tools/pin.ts from @hyperlane-xyz/registry@26.1.0.
mailbox: "0xfFAEF09B3cd11D9b20d1a19bECca54EEC2884766"
merkleTreeHook: "0x4917a9746A7B6E0A57159cCb7F5a6744247f2d0d"
staticAggregationIsmFactory: "0xC83e12EF2627ACE445C298e6eC418684918a6002"
staticMessageIdMultisigIsmFactory: "0xFEb9585b2f948c1eD74034205a7439261a9d27DD"
