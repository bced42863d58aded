import { rescueFocus } from "../../ui/focus";
import { useTask } from "../../ui/use-task";

/** Runs steps that ask for a passkey. Its prompt takes the focus from the button. */
export const usePrompt = () =>
  useTask((step: () => Promise<void>) => {
    const button = document.activeElement;
    return step().finally(() => rescueFocus(button));
  });
