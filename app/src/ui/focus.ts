/** If the next render drops the focus, gives it to `preferred`, or else to the topmost dialog or the page's content. */
export function rescueFocus(preferred?: Element | null): void {
  setTimeout(() => {
    const dialogs = [...document.querySelectorAll("dialog[open]")].reverse();
    for (const next of [preferred, ...dialogs, document.getElementById("main")]) {
      if (next instanceof HTMLElement && document.activeElement?.matches("body, :disabled"))
        next.focus({ preventScroll: true });
    }
  });
}
