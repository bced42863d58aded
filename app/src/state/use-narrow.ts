import { useStore } from "./hooks";

/** The width up to which phone.css applies. */
const NARROW = "(max-width: 60rem)";

function watch(changed: () => void): () => void {
  const media = matchMedia(NARROW);
  media.addEventListener("change", changed);
  return () => media.removeEventListener("change", changed);
}

/** Whether the app has a phone's layout. */
export const useNarrow = (): boolean => useStore(watch, () => matchMedia(NARROW).matches);
