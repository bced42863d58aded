import { language } from "./language";

const CATALOGS = import.meta.glob<string>("./catalogs/*.json", {
  eager: true,
  import: "default",
  query: "?url",
});
const address = CATALOGS[`./catalogs/${language}.json`];

/** The translations, by their English text. */
export const catalog: Record<string, string> = {};

/** If the catalog cannot be loaded, English is better than an empty page. */
export async function loadCatalog(): Promise<void> {
  if (address === undefined) return;
  const texts = fetch(address).then((response) => response.json());
  Object.assign(catalog, await texts.catch(() => ({})));
}
