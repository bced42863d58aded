// Events of the contracts.

import assert from "node:assert/strict";

import type { ExecuteResult } from "@cosmjs/cosmwasm";

/** The attributes of all events of this type, in order, without those that the chain adds. */
export function all(events: ExecuteResult["events"], type: string): Record<string, string>[] {
  const own = ({ key }: { key: string }) => key !== "_contract_address" && key !== "msg_index";
  return events
    .filter((event) => event.type === `wasm-${type}`)
    .map(({ attributes }) =>
      Object.fromEntries(attributes.filter(own).map(({ key, value }) => [key, value])),
    );
}

/** The attributes of the only event of this type. */
export function one(events: ExecuteResult["events"], type: string): Record<string, string> {
  const [event, ...more] = all(events, type);
  assert(
    event && more.length === 0,
    `one event ${type} in ${JSON.stringify(events.map(({ type }) => type))}`,
  );
  return event;
}
