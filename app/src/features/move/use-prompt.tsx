import { type ReactNode, useState } from "preact/compat";
import { rescueFocus } from "../../ui/focus";

type Prompt = { asking: boolean; failure: ReactNode; ask: (step: () => Promise<void>) => void };

/** The state of a step that asks for a passkey. */
export function usePrompt(): Prompt {
  const [{ asking = false, error }, set] = useState<{ asking?: boolean; error?: Error }>({});
  const ask: Prompt["ask"] = (step) => {
    const button = document.activeElement;
    set({ asking: true });
    step()
      .then(
        () => set({}),
        (error) => set({ error }),
      )
      .then(() => rescueFocus(button));
  };
  const failure = error && (
    <p className="note bad" role="alert">
      {error.message}
    </p>
  );
  return { asking, failure, ask };
}
