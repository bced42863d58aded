/** Significant digits of the result. Each takes one request to the node. */
const DIGITS = 4n;

/** `most` if it is accepted, or else the largest round amount below it that is; 0 if there is none. */
export async function largestAccepted(
  most: bigint,
  accepts: (amount: bigint) => Promise<boolean>,
): Promise<bigint> {
  if (await accepts(most)) return most;
  let found = 0n;
  for (let step = 10n ** BigInt(most.toString().length - 1); found < step * 10n ** DIGITS; step /= 10n) {
    const tried = Array.from({ length: 9 }, (_, at) => found + step * BigInt(at + 1)).filter(
      (each) => each < most,
    );
    found = tried[(await Promise.all(tried.map(accepts))).lastIndexOf(true)] ?? found;
  }
  return found;
}
