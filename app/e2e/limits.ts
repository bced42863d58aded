// Time limits in milliseconds. They only catch hangs: on a busy machine, any step can take minutes.

/** For one condition, such as a text on a page. */
export const WAIT_LIMIT = 300_000;

/** For a whole test, or for building and starting its chains. */
export const TEST_LIMIT = 1_800_000;
