// A transaction's scripts all load before it is signed. Afterwards, the host may no longer have them.

export type Library = typeof import("./sign");

const views: (() => Promise<unknown>)[] = [];

/** Names the scripts that show a transaction's progress and its receipt. */
export function loadBeforeSigning(...loads: typeof views): void {
  views.push(...loads);
}

/** The signing library, or undefined if any of the scripts cannot be loaded. */
export const loadSendingCode = (): Promise<Library | undefined> =>
  Promise.all([import("./sign"), ...views.map((load) => load())]).then(
    ([library]) => library,
    () => undefined,
  );
