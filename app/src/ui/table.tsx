import { toCsv } from "mars-sdk";
import type { ReactNode } from "preact/compat";
import { t } from "../i18n";
import { saveFile } from "./save-file";

export type Column<T> = {
  name: string;
  /** Text of a cell; `show` replaces it on the page. */
  text: (row: T) => string;
  show?: (row: T) => ReactNode;
  /** Numbers are aligned right. */
  number?: boolean;
};

type Props<T> = {
  name: string;
  columns: Column<T>[];
  rows: T[];
  id: (row: T) => string;
};

/** A table that can be saved as CSV. */
export function Table<T>({ name, columns, rows, id }: Props<T>) {
  const save = () => {
    const lines = [
      columns.map((column) => column.name),
      ...rows.map((row) => columns.map(({ text }) => text(row))),
    ];
    saveFile({
      name: `${name.toLowerCase().replaceAll(" ", "-")}.csv`,
      type: "text/csv",
      text: toCsv(lines),
    });
  };
  return (
    <div className="table">
      <div className="table-head">
        <h2>{name}</h2>
        <button type="button" className="plain" onClick={save} aria-label={t("Save {name} as CSV", { name })}>
          CSV
        </button>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: makes a wide table scrollable by keyboard */}
      <section className="scroll" tabIndex={0} aria-label={name}>
        <table>
          <thead>
            <tr>
              {columns.map((column) => (
                <th key={column.name} scope="col" className={column.number ? "number" : undefined}>
                  {column.name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <tr key={id(row)}>
                {columns.map(({ name, text, show, number }) => (
                  <td key={name} className={number ? "number" : undefined}>
                    {show === undefined ? text(row) : show(row)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </div>
  );
}
