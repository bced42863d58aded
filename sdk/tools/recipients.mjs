// The part of the table of messages that the check of recipients reads. Pages load it, so it is kept small.

/** @typedef {Record<string, { fields?: Record<string, string>, accepts?: string[] }>} Group */

const UNCHECKED = ["permission", "party", "text"];

/**
 * The messages that have a checked field, and those that override such a message of `*`.
 * @param {Record<string, Group>} table
 */
export function recipientFields(table) {
  /** @param {Group[string] | undefined} entry */
  const checked = (entry) =>
    Object.entries(entry?.fields ?? {}).filter(([, role]) => !UNCHECKED.includes(role));
  /** @param {Group} group */
  const compact = (group) =>
    Object.entries(group)
      .filter(([message, entry]) => checked(entry).length + checked(table["*"]?.[message]).length > 0)
      .map(([message, entry]) => [
        message,
        { fields: Object.fromEntries(checked(entry)), accepts: entry.accepts },
      ]);
  return Object.fromEntries(
    Object.entries(table).flatMap(([name, group]) => {
      const entries = compact(group);
      return entries.length === 0 ? [] : [[name, Object.fromEntries(entries)]];
    }),
  );
}
