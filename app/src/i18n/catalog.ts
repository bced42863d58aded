// The translations. The build splits each catalog into parts, which load as scripts need them: see tools/catalogs.ts.

import { keyOf } from "./key";
import { language } from "./language";

const translations: Record<string, string> = {};
const loads: Promise<void>[] = [];

/** Undefined in English, and if the text's part could not be loaded. */
export const translationOf = (text: string): string | undefined => translations[keyOf(text)];

/** If a part cannot be loaded, English is better than an empty page. */
async function load(address: string): Promise<void> {
  const texts = fetch(address).then((response) => response.json());
  Object.assign(translations, await texts.catch(() => ({})));
}

/** Loads the first `count` parts of the reader's catalog, each only once. */
export function loadCatalog(count: number): Promise<unknown> {
  const parts = document.querySelectorAll<HTMLMetaElement>(`meta[name="catalog-${language}"]`);
  return Promise.all([...parts].slice(0, count).map(({ content }, at) => (loads[at] ??= load(content))));
}
