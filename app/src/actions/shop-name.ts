// Names of shops. Anybody can choose any, so one may be made to look like another.

import classes from "../../../packages/mars-types/meanings/characters.json";
import { t } from "../i18n";

const MAX_LENGTH = 40;
const ASCII = /^[A-Za-z0-9 .,&'-]+$/;
const REFUSED = /[\p{ASCII}\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{White_Space}\p{Default_Ignorable_Code_Point}\u2800]/u;

/** A name as it is sent to the contract. */
export const normalName = (typed: string) => typed.normalize("NFC").trim();

/** Why a shop cannot have this name. */
export function nameProblem(name: string): string | undefined {
  const characters = [...name];
  if (characters.length < 1 || characters.length > MAX_LENGTH) {
    return t("A name must have 1 to {maxLength} characters, not {count}.", {
      maxLength: MAX_LENGTH,
      count: characters.length,
    });
  }
  const refused = characters.find((each) => !ASCII.test(each) && REFUSED.test(each));
  if (refused === undefined) return undefined;
  const allowed = ".,&'-";
  return /[!-~]/.test(refused)
    ? t("A name cannot contain {refused}. Use letters, digits, spaces and {allowed}", { refused, allowed })
    : t("A name cannot contain invisible characters. Use letters, digits, spaces and {allowed}", { allowed });
}

/** The scripts that Unicode recommends for identifiers. Those joined by `+` are written together. */
const SCRIPTS =
  `Arab Armn Beng Cyrl Deva Ethi Geor Grek Gujr Guru Hebr Khmr Knda Laoo Latn Mlym Mymr Orya Sinh
  Taml Telu Thaa Thai Tibt Hani+Bopo Hani+Hang Hani+Hira+Kana`
    .split(/\s+/)
    .map((scripts) => ["Zyyy", "Zinh", ...scripts.split("+")].map((script) => `\\p{scx=${script}}`).join(""));

const consistsOf = (characters: string, text: string) => new RegExp(`^[${characters}]*$`, "u").test(text);
/** Turns ranges of code points, like `c0-d6 f8`, into the content of a character class. */
const classOf = (ranges: string) => `\\p{ASCII}${ranges.replace(/(\w+) ?/g, "\\u{$1}")}`;

/** Why a name may not be what it looks like, by the rules of marsd, which generates the classes. */
export function nameWarning(name: string): string | undefined {
  if (consistsOf("\\p{ASCII}", name)) return undefined;
  const isUsual = name === name.normalize("NFC") && consistsOf(classOf(classes.usual), name);
  if (isUsual && !SCRIPTS.some((script) => consistsOf(script, name)))
    return t("This name mixes alphabets, and may imitate another.");
  return !isUsual || consistsOf(classOf(classes.like_ascii), name)
    ? t("This name has characters that look like others, and may imitate another.")
    : undefined;
}
