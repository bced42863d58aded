/** A stand-in for `navigator.locks`, for requests that do not queue. */
export function fakeLocks() {
  const held = new Set<string>();
  return {
    async request(name: string, { steal }: LockOptions, use: (lock: object | null) => unknown) {
      if (held.has(name) && !steal) return use(null);
      held.add(name);
      await use({});
      held.delete(name);
    },
  };
}
