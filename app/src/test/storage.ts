/** A stand-in for `localStorage`. As in a browser, its own keys are those of its entries. */
export function emptyStorage(): Storage {
  const items: Record<string, string> = Object.create({
    getItem: (name: string) => items[name] ?? null,
    setItem: (name: string, value: string) => Object.assign(items, { [name]: value }),
    removeItem: (name: string) => delete items[name],
  });
  return items as unknown as Storage;
}
