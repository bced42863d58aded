/** The server cannot start with its options or files. */
export class BadSetting extends Error {}

export class BadRequest extends Error {}

/** An order's id cannot be used again. */
export class Conflict extends Error {
  /**
   * @param {"other_terms" | "expired" | "taken"} reason
   * @param {string} message
   */
  constructor(reason, message) {
    super(message);
    this.reason = reason;
  }
}

/**
 * Opens a file or a setting, or fails with an error that names it.
 * @type {<T>(name: string, open: (name: string) => T | Promise<T>) => Promise<T>}
 */
export async function load(name, open) {
  try {
    return await open(name);
  } catch (error) {
    throw new BadSetting(`${name} cannot be used: ${/** @type {Error} */ (error).message}`);
  }
}
