export const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
/** `arbitrum-nova` as a name. */
export const titleCase = (name: string) => name.split(/[-_]/).map(capitalize).join(" ");
/** `mint_limit` as words. */
export const humanize = (name: string) => name.replaceAll("_", " ").replace(/\bparams\b/, "parameters");
