import type { ReactNode } from "preact/compat";
import { LastingError } from "../../chain/live";
import { rich, t } from "../../i18n";
import { UserError } from "../../i18n/user-error";
import { formatCount } from "../../money/amount";
import type { Answered } from "../../state/hooks";
import { NOT_LOADED } from "../../state/not-loaded";
import { NotLoaded } from "../../ui/lazy";
import { Details } from "../../ui/problem";

type Values<T extends Answered<unknown>[]> = {
  [K in keyof T]: T[K] extends Answered<infer V> ? V : never;
};

/** Combines several answers; the result has a value once all of them do. */
export function together<T extends Answered<unknown>[]>(...answers: T): Answered<Values<T>> {
  const { error, cause } = answers.find((answer) => answer.error !== undefined) ?? {};
  const height = answers.find((answer) => answer.height !== undefined)?.height;
  const missing = answers.some((answer) => answer.value === undefined);
  return {
    ...(!missing && { value: answers.map((answer) => answer.value) as Values<T> }),
    ...(error !== undefined && { error, cause }),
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
  const { value, error, cause } = of;
  const reason = cause instanceof UserError ? error : <Details of={error} />;
  if (value === undefined && error === undefined) {
    return <div className="wait" style={{ height }} role="status" aria-label={t("Loading")} />;
  }
  if (value === undefined) {
    if (error === NOT_LOADED) return <NotLoaded />;
    if (cause instanceof LastingError) return <p className="empty">{error}</p>;
    if (missing !== undefined && /not_found|tx .*not found/.test(error ?? "")) return missing;
    return (
      <div className="note bad">
        {rich("<b>This could not be loaded.</b> The app keeps trying.")} {reason}
      </div>
    );
  }
  return (
    <>
      {error !== undefined && (
        <div className="note bad">
          <b>
            {of.height === undefined
              ? t("This may be out of date.")
              : t("As of block {height}.", { height: formatCount(of.height) })}
          </b>{" "}
          {reason}
        </div>
      )}
      {hasContent?.(value) === false ? <div className="empty">{empty}</div> : children(value)}
    </>
  );
}
