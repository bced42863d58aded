/** Has the browser save text as a file of a media type. */
export function saveFile({ name, type, text }: { name: string; type: string; text: string }): void {
  // Excel reads CSV as UTF-8 only after a byte order mark.
  const mark = type === "text/csv" && /\P{ASCII}/u.test(text) ? "\ufeff" : "";
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([mark, text], { type }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
