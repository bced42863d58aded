// A browser does not say that a passkey was deleted. Only a recent use shows that it still opens its account.

/** In milliseconds. */
const RECENT = 300_000;
const provedAt = new Map<string, number>();

export function noteProof(address: string): void {
  provedAt.set(address, Date.now());
}

export const hasRecentProof = (address: string): boolean =>
  Date.now() - (provedAt.get(address) ?? 0) < RECENT;
