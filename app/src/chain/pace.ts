// How closely the app follows its chains. People pay for their data, so a page that is only looked at asks for little.

let holders = 0;
const watchers = new Set<() => void>();

/** One for all chains, because a form can rest on several. */
export const pace = {
  /** Whether every query in use is sent again after each block. */
  isClose: (): boolean => holders > 0,

  /** The time between two requests, which is `every` while the pace is close. */
  interval: (every: number): number => (pace.isClose() ? every : 2 * every),

  /** Keeps the pace close until the returned function is called. */
  hold(): () => void {
    if (holders++ === 0) for (const quickened of watchers) quickened();
    return () => void holders--;
  },

  onQuickened: (watcher: () => void): void => void watchers.add(watcher),
};

/** Waits while the tab is hidden. */
export async function untilVisible(): Promise<void> {
  while (globalThis.document?.hidden)
    await new Promise((changed) => document.addEventListener("visibilitychange", changed, { once: true }));
}
