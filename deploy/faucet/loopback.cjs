// Preload this to keep CosmJS's faucet on 127.0.0.1. It has no setting for that, and whoever reaches its port
// avoids the limits of nginx.

const { Server } = require("node:net");

const listen = Server.prototype.listen;

/** @param {unknown[]} args */
Server.prototype.listen = function (...args) {
  const [port] = args;
  if (args.length !== 1 || typeof port !== "number") {
    throw new TypeError("The faucet no longer calls listen(port). Adapt deploy/faucet/loopback.cjs.");
  }
  return listen.call(this, { port, host: "127.0.0.1" });
};
