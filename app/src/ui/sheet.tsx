import { type ReactNode, Suspense, useEffect, useRef } from "preact/compat";
import { t } from "../i18n";
import { Boundary } from "./boundary";
import { rescueFocus } from "./focus";
import { Icon } from "./marks";

/** A tap, Escape or Back that was meant to put the keyboard away must not discard a long text. */
const hasText = (dialog: HTMLElement | null): boolean => Boolean(dialog?.querySelector("textarea")?.value);

/** A dialog over the page, closed by Escape or a click outside. Its content may load on demand. */
export function Sheet({ title, close, children }: { title: string; close: () => void; children: ReactNode }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const element = dialog.current;
    const opener = document.activeElement;
    element?.showModal();
    // On a phone, the keyboard would cover the list.
    if (matchMedia("(pointer: fine)").matches) element?.querySelector<HTMLElement>("[type=search]")?.focus();
    let pressed = false;
    const click = (event: MouseEvent) => {
      // The rest of a double click on the opener lands on whatever is now under the pointer.
      pressed ||= event.detail <= 1;
      if (!pressed) {
        event.preventDefault();
        event.stopPropagation();
      } else if (event.target === element && !hasText(element)) element?.close();
    };
    element?.addEventListener("click", click, true);
    return () => {
      element?.removeEventListener("click", click, true);
      // The browser does this for a dialog that is closed, but not for one that is removed.
      if (opener instanceof HTMLElement) opener.focus({ preventScroll: true });
      // The same render may yet enable, disable or remove the opener.
      rescueFocus(opener);
    };
  }, []);
  return (
    <dialog
      ref={dialog}
      className="sheet"
      onCancel={(event) => hasText(dialog.current) && event.preventDefault()}
      onClose={({ target }) => target === dialog.current && close()}
      aria-label={title}
    >
      <div className="sheet-in">
        <div className="sheet-head">
          <h2>{title}</h2>
          <button
            type="button"
            className="round"
            aria-label={t("Close")}
            onClick={() => dialog.current?.close()}
          >
            <Icon name="close" />
          </button>
        </div>
        <Boundary>
          <Suspense fallback={null}>{children}</Suspense>
        </Boundary>
      </div>
    </dialog>
  );
}
