# Written by hyperlane/tools/pin.ts from the creation code in these packages.
- contract: TransparentUpgradeableProxy
  source: "@hyperlane-xyz/cli@44.0.2"
  bytes: 4171
  keccak: "0x3aa0b844ae1f6bf7554fe88ec4d226f5732cff63d9d2ee4ac86db58ce66b4418"
- contract: HypERC20
  source: "@hyperlane-xyz/cli@44.0.2"
  bytes: 16700
  keccak: "0xadc8ea2f8932b7e3fd6c159c044d48de1d7fea23dcdd4201656734acca107e1b"
- contract: ProxyAdmin
  source: "@hyperlane-xyz/cli@44.0.2"
  bytes: 2233
  keccak: "0xf6cf8c858fd0eca9f91bd98138681847e4bb0f284ab74677c1fe3fbbc5c1c14f"
- contract: RateLimitedIsm
  source: "@hyperlane-xyz/cli@44.0.2"
  bytes: 5500
  keccak: "0xfcd8af103a6a73edc518fac614c55ab57f654c498b40dadfab874e749dec0cbc"
- contract: PausableIsm
  source: "@hyperlane-xyz/cli@44.0.2"
  bytes: 1997
  keccak: "0x3d3db590c030c52cae8d7fc569b6dc1d9f810d9a19dc432b6c8fefe10e0bd1cc"
- contract: TimelockController
  source: "@hyperlane-xyz/cli@44.0.2"
  bytes: 10292
  keccak: "0x13a4ceb607e157f02267c9ed115cd7a240f28e15fc2ea21634aad25f87c19ab9"
- contract: TimelockController
  source: "@openzeppelin/contracts@5.4.0"
  bytes: 7467
  keccak: "0x046366915fe63037692c05618a37161ccef3d275c2bac070acc54d13ab093479"
