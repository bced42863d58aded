// Text of a proposer, written so that it passes neither for the app's words nor for another text.

/** Anything but printable ASCII, and spaces that a browser would swallow. */
const UNCLEAR = /[^ -~]|(?<=^| ) | $/g;
const hex = (character: string, digits: number) => character.charCodeAt(0).toString(16).padStart(digits, "0");

/** A value as JSON in plain ASCII, so a string is in quotes. */
export const quote = (value: unknown) =>
  JSON.stringify(value).replace(UNCLEAR, (each) => `\\u${hex(each, 4)}`);

/** The bytes behind Base64, with ‹0a› for those that are unclear. */
export const rawText = (encoded: string) => atob(encoded).replace(UNCLEAR, (each) => `‹${hex(each, 2)}›`);
