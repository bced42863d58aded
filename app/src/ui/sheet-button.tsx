import { type ReactNode, useState } from "preact/compat";

import { Icon, type IconName } from "./marks";
import { Sheet } from "./sheet";

/** A button that opens a form in a dialog. */
export function SheetButton({
  name,
  title = name,
  icon,
  children,
}: {
  name: string;
  title?: string;
  icon?: IconName | undefined;
  children: ReactNode;
}) {
  const [open, set] = useState(false);
  return (
    <>
      <button type="button" className="button quiet" onClick={() => set(true)}>
        {icon && <Icon name={icon} />}
        {name}
      </button>
      {open && (
        <Sheet title={title} close={() => set(false)}>
          {children}
        </Sheet>
      )}
    </>
  );
}
