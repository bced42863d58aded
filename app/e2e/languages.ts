import es from "../src/i18n/catalogs/es.json";
import zh from "../src/i18n/catalogs/zh.json";

const CATALOGS: Record<string, Record<string, string>> = { en: {}, es, zh };

/** A label in the language of a page, with some of its values filled in. */
export type Say = (text: string, values?: Record<string, string>) => string;

export const speaker =
  (locale: string): Say =>
  (text, values = {}) =>
    (CATALOGS[locale.slice(0, 2)]?.[text] ?? text).replace(/{(\w+)}/g, (slot, name) => values[name] ?? slot);
