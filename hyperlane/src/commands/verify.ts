import { reasonOf } from "../errors.ts";
import { connectEvm } from "../evm.ts";
import { verify } from "../verify/verify.ts";
import { openMars } from "./connect.ts";

type Options = { network: string; rpc: string; registry?: string };

const OUTCOMES = {
  ok: { label: "ok", exitCode: 0, summary: "Every check passed. The questions above are yours to answer." },
  failed: { label: "FAILED", exitCode: 1, summary: "The route FAILED verification." },
  unknown: {
    label: "UNKNOWN",
    exitCode: 3,
    summary: "The route is NOT verified: a check could not be made.",
  },
};

/** Time between lines of progress, in milliseconds. */
const PROGRESS = 10_000;

/** The proposer chooses some of the text, which must not forge a line or move the cursor. */
const printable = (text: string) => text.replace(/[\p{C}\s]+/gu, " ");

/** Checks a proposal, or a route in force. */
export async function verifyCommand(typed: string | undefined, options: Options): Promise<void> {
  const [, proposal] = /^#?(\d+)$/.exec(typed?.trim() ?? "") ?? [];
  let shown = Date.now();
  try {
    const { results, questions, verdict } = await verify(
      await openMars(options.network),
      connectEvm(options.rpc),
      {
        subject: proposal ? Number(proposal) : typed,
        registry: options.registry || undefined,
        onProgress(block) {
          if (Date.now() - shown < PROGRESS) return;
          shown = Date.now();
          console.error(`reading the logs before block ${block}`);
        },
      },
    );
    for (const { status, name, text } of results)
      console.log(`${OUTCOMES[status].label.padEnd(8)}${name.padEnd(12)}${printable(text)}`);
    if (questions.length > 0) console.log("\nA person must still judge:");
    for (const question of questions) console.log(`- ${printable(question)}`);
    console.log(`\n${OUTCOMES[verdict].summary}`);
    process.exitCode = OUTCOMES[verdict].exitCode;
  } catch (error) {
    console.error(`error: ${reasonOf(error)}`);
    process.exitCode = OUTCOMES.unknown.exitCode;
  }
}
