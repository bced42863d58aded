// A lock that the operating system releases when its process ends, so a crash leaves nothing to clean up.

import { once } from "node:events";
import { constants, openSync, statSync } from "node:fs";
import { createServer } from "node:net";

/** A flag of macOS and the BSDs, for which Node.js has no name. */
const O_EXLOCK = 0x20;
/** @type {Record<string, string>} Socket names that are not files. Only one process can listen on each. */
const NAMESPACES = { linux: "\0", android: "\0", win32: "\\\\.\\pipe\\" };

/** @param {string} file */
export async function lock(file) {
  const namespace = NAMESPACES[process.platform];
  try {
    if (namespace === undefined) return void openSync(file, O_EXLOCK | constants.O_NONBLOCK);
    const { dev, ino } = statSync(file, { bigint: true });
    const holder = createServer((socket) => socket.destroy()).unref();
    await once(holder.listen(`${namespace}mars-shop-${dev}-${ino}`), "listening");
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    throw code === "EADDRINUSE" || code === "EAGAIN" ? new Error("another shop server has it open") : error;
  }
}
