// Vouchers and pending transfers on any chain. This needs no deployment.

import { createHash } from "node:crypto";

import { get } from "./control.ts";

export interface Hop {
  port_id: string;
  channel_id: string;
}

/** The denom of a coin that came over a channel. */
export const voucher = ({ port_id, channel_id }: Hop, base: string) =>
  `ibc/${createHash("sha256").update(`${port_id}/${channel_id}/${base}`).digest("hex").toUpperCase()}`;

/** The number of transfers from a chain that are pending. */
export async function pending(rest: string): Promise<number> {
  const { channels } = await get<{ channels: Hop[] }>(`${rest}/ibc/core/channel/v1/channels`);
  const found = await Promise.all(
    channels.map(({ port_id, channel_id }) =>
      get<{ commitments: unknown[] }>(
        `${rest}/ibc/core/channel/v1/channels/${channel_id}/ports/${port_id}/packet_commitments`,
      ),
    ),
  );
  return found.reduce((sum, { commitments }) => sum + commitments.length, 0);
}
