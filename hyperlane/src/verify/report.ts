import { HyperlaneError } from "mars-sdk/hyperlane";
import { Failure, reasonOf } from "../errors.ts";

/** `unknown` means that a check could not be made. */
export type Result = { name: string; status: "ok" | "failed" | "unknown"; text: string };

/** Fails the current check. */
export function demand(condition: unknown, problem: string): asserts condition {
  if (!condition) throw new Failure("mismatch", problem);
}

export function demandEqual<T extends string | number | bigint>(what: string, found: T, expected: T): void {
  demand(found === expected, `${what} is ${found} instead of ${expected}.`);
}

const isMismatch = (error: unknown): boolean =>
  error instanceof HyperlaneError
    ? error.code !== "unknown_chain"
    : error instanceof Failure && error.code === "mismatch";

export class Report {
  readonly results: Result[] = [];
  /** What only a person can judge. */
  readonly questions: string[] = [];

  /** Records whether a claim holds. Returns what `test` found, or undefined if it threw. */
  async check<T>(
    name: string,
    claim: string | ((found: T) => string),
    test: () => T | Promise<T>,
  ): Promise<T | undefined> {
    try {
      const found = await test();
      this.results.push({ name, status: "ok", text: typeof claim === "string" ? claim : claim(found) });
      return found;
    } catch (error) {
      this.results.push({ name, status: isMismatch(error) ? "failed" : "unknown", text: reasonOf(error) });
      return undefined;
    }
  }

  ask(question: string): void {
    this.questions.push(question);
  }

  get verdict(): Result["status"] {
    const statuses = this.results.map(({ status }) => status);
    return (["failed", "unknown"] as const).find((each) => statuses.includes(each)) ?? "ok";
  }
}
