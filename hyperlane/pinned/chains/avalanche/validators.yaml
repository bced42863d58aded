# Written by hyperlane/tools/pin.ts from @hyperlane-xyz/cli@44.0.2.
threshold: 3
validators:
  - "0x3fb8263859843bffb02950c492d492cae169f4cf"
  - "0x4f977a59fdc2d9e39f6d780a84d5b4add1495a36"
  - "0x74de235ace64fa8a3d5e3d5e414360888e655c62"
  - "0x4488dbc191c39ae026b4a1fdb2aefe21960226d5"
