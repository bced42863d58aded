import { useRef, useState } from "preact/compat";

type State<T> = {
  busy: boolean;
  /** What the last run returned. */
  value?: T;
  /** What the last run threw. */
  error?: unknown;
};

export type Task<A extends unknown[], T> = State<T> & {
  /** Does nothing while the task is busy. It never rejects, and after a failure it is the retry. */
  run: (...args: A) => Promise<void>;
  /** Forgets the last run, and the result of one that is under way. */
  reset: () => void;
};

/** Anything asynchronous that a press starts. Transactions follow the same rules in `Transactions`, across reloads. */
export function useTask<A extends unknown[], T>(work: (...args: A) => Promise<T>): Task<A, T> {
  const [state, set] = useState<State<T>>({ busy: false });
  // A second press can come before the render that disables the button.
  const running = useRef<object>(undefined);
  const settle = (next: Partial<State<T>>): void => {
    running.current = undefined;
    set({ ...next, busy: false });
  };
  const run = async (...args: A): Promise<void> => {
    if (running.current) return;
    const turn = {};
    running.current = turn;
    set({ busy: true });
    try {
      const value = await work(...args);
      if (running.current === turn) settle({ value });
    } catch (error) {
      if (running.current === turn) settle({ error: error ?? "" });
    }
  };
  return { ...state, run, reset: () => settle({}) };
}
