import type { ReactNode } from "preact/compat";
import { useEffect, useLayoutEffect, useRef } from "preact/compat";
import { rescueFocus } from "./focus";

/**
 * Scrolls its children into view whenever `on` changes. On a phone they may be below the fold. They also take the focus
 * from a button that was disabled or removed.
 */
export function InView({ on, children }: { on: string; children: ReactNode }) {
  const element = useRef<HTMLDivElement>(null);
  const last = useRef(on);
  useEffect(() => {
    if (last.current === on) return;
    last.current = on;
    element.current?.scrollIntoView({ block: "nearest" });
    if (document.activeElement?.matches("body, main, :disabled"))
      element.current?.focus({ preventScroll: true });
  }, [on]);
  useLayoutEffect(() => {
    const own = element.current;
    return () => {
      if (own?.contains(document.activeElement)) rescueFocus();
    };
  }, []);
  return (
    <div ref={element} tabIndex={-1}>
      {children}
    </div>
  );
}
