// Which steps of transactions the user sees or has seen, so that only the others need a notice.

import type { Progress } from "../wallet/transactions";

const onScreen: Progress[] = [];
const dismissed = new WeakSet<Progress>();
const watchers = new Set<() => void>();

function notify(): void {
  for (const changed of watchers) changed();
}

export const seen = {
  has: (step: Progress) => dismissed.has(step) || onScreen.includes(step),

  dismiss(step: Progress): void {
    dismissed.add(step);
    notify();
  },

  /** A page shows the step until the returned function is called. A result needs to be seen only once. */
  showing(step: Progress): () => void {
    onScreen.push(step);
    if (step.stage === "done" || step.stage === "failed") dismissed.add(step);
    notify();
    return () => {
      onScreen.splice(onScreen.indexOf(step), 1);
      notify();
    };
  },

  watch(changed: () => void): () => void {
    watchers.add(changed);
    return () => void watchers.delete(changed);
  },
};
