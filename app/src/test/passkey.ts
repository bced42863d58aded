// The vector of ../wallet/passkey/README.md. People's money depends on it: never change it.

export const SECRET = Uint8Array.from({ length: 32 }, (_, at) => at);
export const PHRASE =
  "abandon amount liar amount expire adjust cage candy arch gather drum bullet absurd math era live bid rhythm alien crouch range attend journey unaware";
export const ADDRESS = "mars16yy67pj7ncthhpmfmyascn2qp2al0g0e60veav";
/** The secret of the passkey under which that phrase is restored. */
export const OTHER = SECRET.toReversed();
