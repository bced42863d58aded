# Written by hyperlane/tools/pin.ts from @hyperlane-xyz/registry@26.1.0.
mailbox: "0xFf06aFcaABaDDd1fb08371f9ccA15D73D51FeBD6"
merkleTreeHook: "0x84eea61D679F42D92145fA052C89900CBAccE95A"
staticAggregationIsmFactory: "0xa5E13796eB7d2EDCc88012c8cfF90D69B51FcF9f"
staticMessageIdMultisigIsmFactory: "0x8819D653DF5b1FC0DdB32189a2704E471AF8483c"
