// Loaded into Hyperlane's CLI, to end it before it looks up or connects to any other host.

import { Socket } from "node:net";
import { reasonOf } from "../errors.ts";
import { requireLoopback } from "./loopback.ts";

Socket.prototype.connect = new Proxy(Socket.prototype.connect, {
  apply(connect, socket, args) {
    // Node's own modules pass their arguments as one array.
    const [first, second] = args.flat();
    try {
      requireLoopback(typeof first === "object" ? first.host : second);
    } catch (error) {
      // The CLI would catch an exception and carry on.
      console.error(reasonOf(error));
      process.exit(1);
    }
    return Reflect.apply(connect, socket, args);
  },
});
