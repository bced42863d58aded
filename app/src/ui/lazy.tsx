// biome-ignore lint/style/noRestrictedImports: this is its wrapper
import { type ComponentType, lazy as suspending } from "preact/compat";
import { NOT_LOADED } from "../state/not-loaded";
import { ReloadButton } from "./boundary";

/** Asks for a reload. `detail` says what became of the user's action. */
export const NotLoaded = ({ detail }: { detail?: string }) => (
  <div className="note warn" role="alert">
    <b>{NOT_LOADED}</b> {detail}
    <div className="row">
      <ReloadButton className="button quiet" />
    </div>
  </div>
);

/** A component that loads on demand. If it cannot, the page around it stays, because that may show a receipt. */
export function lazy<Props>(
  load: () => Promise<{ default: ComponentType<Props> }>,
  instead: ComponentType<NoInfer<Props>> = () => <NotLoaded />,
): ComponentType<Props> {
  return suspending(() => load().catch(() => ({ default: instead })));
}
