import type { Query } from "mars-sdk";
import { useState } from "preact/compat";
import { t } from "../../i18n";
import { formatCount, UNKNOWN } from "../../money/amount";
import { useAnswer } from "../../state/hooks";
import { Sheet } from "../../ui/sheet";

type Props = {
  of: Query<unknown>[];

  name: string;
  /** The figure itself, where clicking it opens the source. */
  children?: string;
};

/** Opens the query behind a figure, with its block and the raw answer. */
export function Source({ of, name, children }: Props) {
  const [open, set] = useState(false);
  const title = t("Raw data of {name}", { name });
  return (
    <>
      <button
        type="button"
        className={children === undefined ? "plain source" : "figure"}
        onClick={() => set(true)}
        aria-label={children === undefined ? title : `${children}, ${title}`}
      >
        {children ?? t("Raw data")}
      </button>
      {open && (
        <Sheet title={title} close={() => set(false)}>
          {of.map((question) => (
            <Raw key={question.key} of={question} />
          ))}
        </Sheet>
      )}
    </>
  );
}

function Raw({ of }: { of: Query<unknown> }) {
  const { value, height } = useAnswer(of);
  return (
    <>
      <p className="address">
        {t("{contract} at block {height}", {
          contract: of.shownAs.contract ?? t("The chain"),
          height: height === undefined ? UNKNOWN : formatCount(height),
        })}
      </p>
      <Json of={of.shownAs.message} name={t("Query")} />
      <Json of={value} name={t("Response")} />
    </>
  );
}

const plain = (_: string, value: unknown) => {
  if (typeof value === "bigint") return value.toString();
  return value instanceof Map ? Object.fromEntries(value) : value;
};

/** Raw data. */
export const Json = ({ of, name }: { of: unknown; name: string }) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: makes a long answer scrollable by keyboard
  <section className="json" tabIndex={0} aria-label={name}>
    <pre>{JSON.stringify(of, plain, 2)}</pre>
  </section>
);
