# Written by hyperlane/tools/pin.ts from @hyperlane-xyz/registry@26.1.0.
domainId: 11155111
