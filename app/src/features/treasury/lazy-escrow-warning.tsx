import { type ComponentProps, Suspense } from "preact/compat";
import { lazy } from "../../ui/lazy";

const Warning = lazy(
  async () => ({ default: (await import("./escrows")).EscrowWarning }),
  () => null,
);

/** `EscrowWarning` for pages that must load fast. */
export const LazyEscrowWarning = (scope: ComponentProps<typeof Warning>) => (
  <Suspense fallback={null}>
    <Warning {...scope} />
  </Suspense>
);
