/**
 * Attributes that keep a field from spell checkers, translators, autofill and password managers, which would store its
 * text or send it away. Leave such a field uncontrolled, so that the text never appears in the page's markup.
 */
export const SECRET_FIELD = {
  lang: "en",
  translate: false,
  spellcheck: false,
  autoComplete: "off",
  autoCorrect: "off",
  autoCapitalize: "none",
  writingsuggestions: "false",
  "data-gramm": "false",
  "data-1p-ignore": "",
  "data-bwignore": "",
  "data-lpignore": "true",
} as const;
