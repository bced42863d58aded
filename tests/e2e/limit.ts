/** The milliseconds that a test waits for anything. It only catches hangs: on a busy machine, any step can take minutes. */
export const WAIT_LIMIT = 300_000;
