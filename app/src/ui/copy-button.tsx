import { useState } from "preact/compat";
import { t } from "../i18n";

/** Copies a text. Where the browser refuses, it shows the text to copy by hand. */
export function CopyButton({ text, children }: { text: string; children: string }) {
  const [copied, set] = useState<boolean>();
  const copy = async () => navigator.clipboard.writeText(text);
  if (copied === false) return <p className="address">{text}</p>;
  return (
    <button
      type="button"
      className="button quiet"
      onClick={() =>
        copy().then(
          () => set(true),
          () => set(false),
        )
      }
    >
      {copied ? t("Copied") : children}
    </button>
  );
}
