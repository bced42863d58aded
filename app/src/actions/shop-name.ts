// Names of shops. Anybody can choose any, so one may be made to look like another.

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

/** Scripts that share the shapes of many letters. */
const SIMILAR_SCRIPTS = [/\p{sc=Latin}/u, /\p{sc=Cyrillic}/u, /\p{sc=Greek}/u];
/** Letters of other scripts that have the shape of a Latin one. */
const FOREIGN_TWIN =
  /[АВЕЅІЈКМНОРСТУХҮԚԜӀЬаеѕіјорсухһԁԛԝӏѵгпьΑΒΕΖΗΙΚΜΝΟΡΤΥΧαγικνορυχϲϳօոսհցզՍՕՏ\p{sc=Cherokee}\p{sc=Lisu}\p{sc=Coptic}\p{sc=Canadian_Aboriginal}]/u;
/** Phonetic letters, small capitals, dashes, apostrophes and symbols that pass for ASCII. */
const TWIN =
  /[ıȷ×\u01c0-\u01c3\u0250-\u02ff\u1d00-\u1d7f\u2010-\u201b\u2200-\u23ff\ua720-\ua7ff\uab30-\uab6f]/u;

/** Why a name may not be what it looks like. */
export function nameWarning(name: string): string | undefined {
  const letters = name.match(/[\p{L}\p{Nd}](?<![0-9])/gu) ?? [];
  const scripts = new Set(
    letters.map((letter) => SIMILAR_SCRIPTS.findIndex((script) => script.test(letter))),
  );
  if (scripts.size > 1) return t("This name mixes alphabets, and may imitate another.");
  const imitates =
    name !== name.normalize("NFKC") ||
    TWIN.test(name) ||
    (letters.length > 0 && letters.every((letter) => FOREIGN_TWIN.test(letter)));
  return imitates ? t("This name has characters that look like others, and may imitate another.") : undefined;
}
