# USDM on Solana, for local chains only. hyperlane/OPERATING.md says why.
#
# The limit must name the token, whose address exists only after the deployment. So run `hyperlane warp deploy` with the
# deployer as OWNER and any 32 bytes as ROUTER, and then `hyperlane warp apply` with the real values.
${CHAIN}:
  type: synthetic
  name: USD Mars
  symbol: USDM
  decimals: 6
  metadataUri: "${METADATA_URI}"
  owner: "${OWNER}"
  interchainSecurityModule:
    type: compositeIsm
    # It can pause, and also replace the signers and the limit.
    owner: "${OWNER}"
    root:
      type: aggregation
      # All three must agree.
      threshold: 3
      subIsms:
        - type: multisigMessageId
          # A fourth signature would not fit into a transaction.
          threshold: 3
          validators: ${SIGNERS}
        - type: rateLimited
          maxCapacity: "${MINT_LIMIT}"
          mailbox: "${MAILBOX}"
          # The token's program, as 0x and 64 hex digits.
          recipient: "${ROUTER}"
        - type: pausable
          paused: false
  remoteRouters:
    "${MARS_DOMAIN}":
      address: "${MARS_CONTRACT}"
  destinationGas:
    "${MARS_DOMAIN}": "400000"
