import { setTimeout as sleep } from "node:timers/promises";

import { WAIT_LIMIT } from "../limits";
import type { Driver } from "./driver";

/** What a person does on a page. Every step fails as soon as the page has had an error. */
export class Tab {
  private readonly driver: () => Driver;

  constructor(driver: () => Driver) {
    this.driver = driver;
  }

  /** Loads the page anew, even if only its fragment differs. */
  async open(url: string): Promise<void> {
    // Until the next page is there, `until` must not look at this one.
    await this.driver().execute("delete window.faults", []);
    if (url.includes("#")) await this.driver().go("about:blank");
    await this.driver().go(url);
  }

  /** Runs `attempt` in the page until it returns true. */
  async until<Args extends string[]>(attempt: (...args: Args) => boolean, ...args: Args): Promise<void> {
    const script = `return window.faults && document.body
      ? [(${attempt})(...arguments), window.faults, document.body.innerText]
      : [false, [], "nothing yet"]`;
    for (const deadline = Date.now() + WAIT_LIMIT; ; await sleep(100)) {
      const [isDone, faults, text] = (await this.driver().execute(script, args)) as [
        boolean,
        string[],
        string,
      ];
      // The app catches some errors, and shows them.
      if (faults.length > 0 || /\wError: /.test(text))
        throw new Error(`${faults.join("\n")}\nThe page shows:\n${text}`);
      if (isDone) return;
      if (Date.now() > deadline) throw new Error(`Waited in vain for ${args[0] ?? attempt}:\n${text}`);
    }
  }

  sees = (words: string): Promise<void> =>
    this.until((text) => document.body.textContent.replace(/\s+/g, " ").includes(text), words);

  /** Waits until the page has its heading, and no part of it is still loading. */
  settles = (): Promise<void> =>
    this.until(() => document.querySelector("main:has(h1):not(:has(.wait))") !== null);

  /** Finds the button and clicks it in one step, so that it cannot move or be disabled in between. */
  press = (name: string): Promise<void> =>
    this.until((label) => {
      const buttons = [...document.querySelectorAll<HTMLElement>("button:enabled")];
      const button = buttons.find(({ textContent }) => textContent.replace(/\s+/g, " ").trim() === label);
      button?.focus();
      button?.click();
      return button !== undefined;
    }, name);

  /** Types one character at a time. */
  type = (selector: string, text: string): Promise<void> =>
    this.until(
      (where, keys) => {
        const field = document.querySelector<HTMLElement>(where);
        field?.focus();
        return field !== null && [...keys].every((key) => document.execCommand("insertText", false, key));
      },
      selector,
      text,
    );
}
