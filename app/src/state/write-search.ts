/** In milliseconds. */
const RETRY = 500;

/** The changes that the browser has refused so far, and the address that they apply to. */
let refused: { at: string; changes: Record<string, string>; state: unknown } | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

/**
 * Sets parameters of the page's address, and removes the empty ones. Safari throws after 100 changes in ten seconds, so
 * a change that is refused is made later, unless the user has left.
 */
export function writeSearch(parameters: Record<string, string>, nextState?: unknown): void {
  const at = location.pathname + location.search;
  const earlier = refused?.at === at ? refused : undefined;
  const changes = { ...earlier?.changes, ...parameters };
  const state = nextState === undefined ? (earlier ?? history).state : nextState;
  const search = new URLSearchParams(location.search);
  for (const [name, value] of Object.entries(changes)) {
    if (value === "") search.delete(name);
    else search.set(name, value);
  }
  clearTimeout(timer);
  refused = undefined;
  try {
    history.replaceState(state, "", `${location.pathname}?${search}`);
  } catch {
    refused = { at, changes, state };
    timer = setTimeout(() => {
      if (location.pathname + location.search === at) writeSearch({});
      else refused = undefined;
    }, RETRY);
  }
}
