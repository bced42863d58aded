// The protocol's default parameters, from which the tests calculate the results that they expect.

/** The length of an epoch, in seconds. */
export const epoch = 180;

/** The fee for redeeming USDM or cancelling a claim, in basis points. */
export const redeemFee = 30n;

/** The fee of the exit window, in basis points. */
export const exitFee = 5n;
