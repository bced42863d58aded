import { expect, test } from "vitest";
import { PHRASE, SECRET } from "../../test/passkey";
import { readPhrase } from "./words";

const words = PHRASE.split(" ");
const numbered = words.map((word, at) => `${at + 1}. ${word}`);
const inColumns = (items: string[]) =>
  items
    .slice(0, 12)
    .map((item, at) => `${item}\t${items[at + 12]}`)
    .join("\n");
const fullWidth = (text: string) =>
  text.replace(/[!-~]/g, (each) => String.fromCharCode(each.charCodeAt(0) + 0xfee0));

test.each([
  ["clean", PHRASE],
  ["in capitals and quotes", ` “${PHRASE.toUpperCase()}.”\n`],
  ["with commas", words.join(",")],
  ["with Chinese commas", words.join("、")],
  ["with bullets", words.map((word) => `• ${word}\r\n`).join("")],
  ["with odd spaces", `\ufeff${words.join("\u00a0\u200e\u3000")}`],
  ["with spaces of no width", words.join("\u200b")],
  ["with a soft hyphen", PHRASE.replace("abandon", "aban\u00addon")],
  ["numbered", numbered.join("\n")],
  ["numbered without spaces", words.map((word, at) => `${at + 1})${word}`).join("")],
  ["numbered again by an editor", numbered.map((item, at) => `${at + 1}. ${item}`).join("\n")],
  ["without its first number", numbered.join("\n").slice(3)],
  ["read across the backup's columns", inColumns(numbered)],
  ["with numbers that touch the words", words.map((word, at) => `${at + 1}${word}`).join(" ")],
  ["with ordinals", words.map((word, at) => `${at + 1}º ${word}`).join("\n")],
  ["with labels", words.map((word, at) => `Word ${at + 1}: ${word}`).join("\n")],
  ["below a title", `Mars 3F9A1C\r\n\r\n${numbered.join("\r\n")}`],
  ["in full width", fullWidth(inColumns(numbered))],
])("a phrase is the same %s", (_, text) => expect(readPhrase(text)).toEqual(SECRET));

test.each([
  [PHRASE.replace("candy", "candi"), "Word 8, “candi”, is not on the list"],
  [PHRASE.replace("abandon", "aban"), "Word 1, “aban”"],
  [PHRASE.replace("era", "éra"), "Word 15, “éra”"],
  [inColumns(numbered).replace("absurd", "absurdo"), "Word 13, “absurdo”"],
  [words.join(""), "Word 1, “abandonamountliaramo…”"],
  [PHRASE.replace("live", "1ive"), "Word 16, “1ive”"],
  [PHRASE.replace("crouch", "cr0uch"), "Word 20, “cr0uch”"],
  [`Mars\n${numbered.with(6, "7. caje").join("\n")}`, "Word 7, “caje”"],
  [numbered.with(6, "7. word").join(" "), "one is wrong or out of order"],
  [`${PHRASE}\n${numbered.join("\n")}`, "you entered 48."],
  ["", "you entered 0."],
  [words.slice(12).join(" "), /has 24 words, and you entered 12\.$/],
  [`${PHRASE} zoo`, /you entered 25\.$/],
  [numbered.toSpliced(6, 1).join(" "), "you entered 23. Word 7 is missing."],
  [`Mars 3F9A1C\n${numbered.toSpliced(6, 1).join("\n")}`, "you entered 23. Word 7 is missing."],
  [numbered.with(6, "6. cage").join(" "), "“cage” has the number 6."],
  [numbered.with(6, "77. cage").join(" "), "“cage” has the number 77."],
  [PHRASE.replace("cage", "cake"), "one is wrong or out of order"],
  [inColumns(words), "the whole left column first"],
])("a flawed phrase gets its cause: %#", (text, cause) => expect(readPhrase(text)).toMatch(cause));
