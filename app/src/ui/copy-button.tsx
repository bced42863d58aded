import { t } from "../i18n";
import { useTask } from "./use-task";

/** Copies a text. Where the browser refuses, it shows the text to copy by hand. */
export function CopyButton({ text, children }: { text: string; children: string }) {
  const {
    value: copied,
    error,
    run,
  } = useTask(async () => navigator.clipboard.writeText(text).then(() => true));
  if (error !== undefined) return <p className="address">{text}</p>;
  return (
    <button type="button" className="button quiet" onClick={run}>
      {copied ? t("Copied") : children}
    </button>
  );
}
