// For pages that rarely show a button that signs, so that they load without the code of the forms.

import { type ComponentProps, Suspense } from "preact/compat";
import { useProgress } from "../../state/hooks";
import { lazy } from "../../ui/lazy";

const Button = lazy(async () => ({ default: (await import("./action-button")).ActionButton }));
const Status = lazy(async () => ({ default: (await import("./action-button")).ActionStatus }));

export const ActionButton = (props: ComponentProps<typeof Button>) => (
  <Suspense fallback={null}>
    <Button {...props} />
  </Suspense>
);

export const ActionStatus = ({ place }: { place: string }) => (
  <Suspense fallback={null}>{useProgress(place) && <Status place={place} />}</Suspense>
);
