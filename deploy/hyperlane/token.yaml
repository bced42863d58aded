# USDM on one EVM chain, for `hyperlane warp deploy`. hyperlane/OPERATING.md explains the variables.
# Give each chain a file of its own: the tokens of one file would trust each other.
${CHAIN}:
  type: synthetic
  name: USD Mars
  symbol: USDM
  decimals: 6
  # It also becomes the owner of the proxy admin.
  owner: "${TIMELOCK}"
  interchainSecurityModule:
    type: staticAggregationIsm
    # All three must agree.
    threshold: 3
    modules:
      - type: messageIdMultisigIsm
        threshold: 3
        validators: ${SIGNERS}
      - type: rateLimitedIsm
        # 1.1 times the route's `out`. The module rounds it down, so an equal limit would strand the largest transfer.
        maxCapacity: "${MINT_LIMIT}"
        owner: "${TIMELOCK}"
      - type: pausableIsm
        paused: false
        owner: "${GUARDIAN}"
  remoteRouters:
    "${MARS_DOMAIN}":
      address: "${MARS_CONTRACT}"
  destinationGas:
    "${MARS_DOMAIN}": "400000"
