import { type ReactNode, useEffect, useRef } from "preact/compat";

/** A step that needs the user's whole attention. The style sheet hides whatever stands beside it. */
export function PasskeyStep({ title, children }: { title: string; children: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new title is a new step, and the focused button is gone
  useEffect(() => heading.current?.focus(), [title]);
  return (
    <div className="stack passkey-step">
      <h2 ref={heading} tabIndex={-1}>
        {title}
      </h2>
      {children}
    </div>
  );
}
