// Keplr's mobile app unescapes a deep link before it splits it, which spoils a URL with &, % or +.

/** A link to the same page that has none of these characters. */
export function packLink(link: string): string {
  const { origin, pathname, search, hash } = new URL(link);
  return `${origin}/#open=${btoa(pathname + search + hash)
    .replaceAll("+", "-")
    .replaceAll("=", "")}`;
}

/** The URL that a packed link stands for, always on the link's own site. Any other link stands for itself. */
export function unpackLink(link: URL): URL {
  if (!link.hash.startsWith("#open=")) return link;
  try {
    const path = atob(link.hash.slice("#open=".length).replaceAll("-", "+"));
    return new URL(`${link.origin}/${path.slice(1)}`);
  } catch {
    return link;
  }
}
