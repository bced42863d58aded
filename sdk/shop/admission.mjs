// Keeps web pages away from the server. It has no login, and a browser on its machine reaches it from any site.

/** Not `0.0.0.0`, which reaches this machine too, because browsers do not mark cross-site requests to it. */
const LOOPBACK = /^(([\w-]+\.)*localhost|127(\.\d{1,3}){3}|\[::1\])(:\d+)?$/i;

/**
 * The reason not to answer a request with these headers, if there is one.
 * @type {(headers: import("node:http").IncomingHttpHeaders) => string | undefined}
 */
export function refusalOf({ origin, host, "sec-fetch-site": site, "sec-purpose": prefetch }) {
  if (origin !== undefined)
    return `web pages may not call this server, and the request has the Origin "${origin}"; call it from your backend`;
  // A site can point its own name to this machine (DNS rebinding), and then calls it as its own origin.
  if (host !== undefined && !LOOPBACK.test(host))
    return `the Host "${host}" is not localhost or a loopback address; a proxy must set it to 127.0.0.1`;
  if (site === "cross-site" || prefetch !== undefined)
    return "links, images and prefetches of other sites may not call this server; type the address yourself";
  return undefined;
}
