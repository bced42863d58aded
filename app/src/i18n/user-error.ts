/** An error whose message is in the reader's language. The message of any other is shown only under Details. */
export class UserError extends Error {}
