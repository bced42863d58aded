import type { Asset } from "mars-sdk";
import { type ReactNode, Suspense } from "preact/compat";
import { chainOf } from "../../money/located";
import { lazy } from "../../ui/lazy";

const OnChain = lazy(async () => ({ default: (await import("../account/other-chains")).OnChain }));

/** Shows its children, such as a balance, on the chain of an asset. */
export function OnItsChain({ asset, children }: { asset: Asset; children: ReactNode }) {
  const file = chainOf(asset)?.file;
  if (file === undefined) return children;
  return (
    <Suspense fallback={null}>
      <OnChain file={file} connects>
        {children}
      </OnChain>
    </Suspense>
  );
}
