import type { ReactNode } from "preact/compat";
import { useEffect, useRef } from "preact/compat";

/** Scrolls its children into view whenever `on` changes. On a phone they may be below the fold. */
export function InView({ on, children }: { on: string; children: ReactNode }) {
  const element = useRef<HTMLDivElement>(null);
  const last = useRef(on);
  useEffect(() => {
    if (last.current !== on) element.current?.scrollIntoView({ block: "nearest" });
    last.current = on;
  }, [on]);
  return <div ref={element}>{children}</div>;
}
