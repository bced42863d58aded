# Written by hyperlane/tools/pin.ts from @hyperlane-xyz/cli@44.0.2.
threshold: 1
validators:
  - "0x3c659e0fe8d01b80d7828b421630085777346e7c"
