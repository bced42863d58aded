// MetaMask's own provider, as its extension puts it into a page. Its stream leads to `metamask.ts`.

import { initializeProvider } from "@metamask/providers/initializeInpageProvider";
import { Duplex } from "readable-stream";

declare global {
  interface Window {
    toBackground(request: unknown): Promise<unknown>;
    fromBackground(message: unknown): void;
  }
}

const connectionStream = new Duplex({
  objectMode: true,
  read() {},
  write(request, _encoding, done) {
    void window.toBackground(request).then(window.fromBackground);
    done();
  },
});
window.fromBackground = (message) => connectionStream.push(message);

initializeProvider({
  connectionStream,
  shouldSendMetadata: false,
  shouldSetOnWindow: false,
  providerInfo: {
    uuid: "0b6f1c52-7d3e-4a89-9c41-5e2a8f60d713",
    name: "MetaMask",
    icon: "data:image/svg+xml,<svg/>",
    rdns: "io.metamask",
  },
});
