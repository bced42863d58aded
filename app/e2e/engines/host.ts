// WebDriver neither reports a page's errors nor runs a script before the page's own, so this server adds one.

import { createServer, type Server, type ServerResponse } from "node:http";

declare global {
  interface Window {
    faults: string[];
  }
}

/** Runs in the page. */
function prepare(): void {
  localStorage["mars.wallet"] = "Test account";
  window.faults = [];
  const note = (...parts: unknown[]) => window.faults.push(parts.join(" "));
  console.error = note;
  addEventListener("error", ({ message }) => note(message));
  addEventListener("unhandledrejection", ({ reason }) => note(reason));
  addEventListener("vite:preloadError", ({ payload }) => note(payload));
  addEventListener("securitypolicyviolation", (event) => note(event.violatedDirective, event.blockedURI));
}

/** Serves the app at `app`, with its own headers. As the browser's proxy, it refuses everything. */
export function host(app: string): Server {
  async function serve(path: string, response: ServerResponse): Promise<unknown> {
    if (!path.startsWith("/")) return response.writeHead(403).end();
    if (path === "/prepare.js")
      return response.writeHead(200, { "content-type": "text/javascript" }).end(`(${prepare})()`);
    const reply = await fetch(app + path, { headers: { "accept-encoding": "identity" } });
    const { "content-length": _, ...headers } = Object.fromEntries(reply.headers);
    const body = headers["content-type"]?.startsWith("text/html")
      ? (await reply.text()).replace("<script", '<script src="/prepare.js"></script><script')
      : Buffer.from(await reply.arrayBuffer());
    return response.writeHead(reply.status, headers).end(body);
  }
  // Closing an idle connection would race with the next request on it.
  return createServer({ keepAliveTimeout: 0 }, ({ url = "" }, response) => {
    serve(url, response).catch((error) => response.writeHead(502).end(String(error)));
  });
}
