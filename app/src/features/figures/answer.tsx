import type { ReactNode } from "preact/compat";
import { rich, t } from "../../i18n";
import { formatCount } from "../../money/amount";
import type { Answered } from "../../state/hooks";
import { NOT_LOADED } from "../../state/not-loaded";
import { NotLoaded } from "../../ui/lazy";

type Values<T extends Answered<unknown>[]> = {
  [K in keyof T]: T[K] extends Answered<infer V> ? V : never;
};

/** Combines several answers; the result has a value once all of them do. */
export function together<T extends Answered<unknown>[]>(...answers: T): Answered<Values<T>> {
  const error = answers.find((answer) => answer.error !== undefined)?.error;
  const height = answers.find((answer) => answer.height !== undefined)?.height;
  const missing = answers.some((answer) => answer.value === undefined);
  return {
    ...(!missing && { value: answers.map((answer) => answer.value) as Values<T> }),
    ...(error !== undefined && { error }),
    ...(height !== undefined && { height }),
  };
}

/** The same answer with its value converted. */
export const mapAnswer = <T, U>({ value, ...rest }: Answered<T>, convert: (value: T) => U): Answered<U> =>
  value === undefined ? rest : { ...rest, value: convert(value) };

type Props<T> = {
  of: Answered<T>;
  /** Height of the content, so that nothing moves when it arrives. */
  height?: string;
  /** Shown instead of an answer without content. */
  empty?: ReactNode;
  /** Shown if the chain says that there is no such thing. */
  missing?: ReactNode;
  hasContent?: (value: T) => boolean;
  children: (value: T) => ReactNode;
};

/** Shows an answer of the chain, or its state: loading, empty, failed, or outdated with the reason. */
export function Answer<T>({ of, height = "8rem", empty, missing, hasContent, children }: Props<T>) {
  const { value, error } = of;
  if (value === undefined && error === undefined) {
    return <div className="wait" style={{ height }} role="status" aria-label={t("Loading")} />;
  }
  if (value === undefined) {
    if (error === NOT_LOADED) return <NotLoaded />;
    if (of.lasting) return <p className="empty">{error}</p>;
    if (missing !== undefined && /not_found|tx .*not found/.test(error ?? "")) return missing;
    return (
      <p className="note bad">
        {rich("<b>This could not be loaded.</b> The app keeps trying. <address>{error}</address>", { error })}
      </p>
    );
  }
  return (
    <>
      {error !== undefined && (
        <p className="note bad">
          <b>
            {of.height === undefined
              ? t("This may be out of date.")
              : t("As of block {height}.", { height: formatCount(of.height) })}
          </b>{" "}
          <span className="address">{error}</span>
        </p>
      )}
      {hasContent?.(value) === false ? <div className="empty">{empty}</div> : children(value)}
    </>
  );
}
