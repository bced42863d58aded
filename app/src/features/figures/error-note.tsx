import type { ReactNode } from "preact/compat";
import { explainError } from "../../actions/explain";
import { useNow } from "../../state/hooks";
import { Problem } from "../../ui/problem";

/** Words the `error` of a task, or the `cause` of an answer, if there is one. `outcome` says what did not happen. */
export function ErrorNote({
  of,
  outcome,
  children,
}: {
  of: unknown;
  outcome?: string;
  children?: ReactNode;
}) {
  const now = useNow();
  if (of === undefined) return null;
  const { problem, advice, details } = explainError(of, now);
  return (
    <Problem of={{ problem: outcome ?? problem, advice: outcome ? `${problem} ${advice}` : advice, details }}>
      {children}
    </Problem>
  );
}
