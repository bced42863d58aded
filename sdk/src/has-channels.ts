// Apart from ibc.ts, so that a page that asks only this does not load the rest.

import type { Query } from "./query.js";
import { decodeFields, encodeFields, fromHex } from "./wire.js";

/** Whether the chain has any channel. Large chains have too many to list them just for this. */
export const hasChannels: Query<boolean> = {
  key: "ibc any channel",
  path: "/ibc.core.channel.v1.Query/Channels",
  data: encodeFields(fromHex(encodeFields("", 0, 1))),
  read: (bytes) => decodeFields(bytes).has(1),
  shownAs: { message: { ibc: { channels: { limit: 1 } } } },
};
