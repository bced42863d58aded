import { toCsv } from "mars-sdk";
import { type ReactNode, useState } from "react";
import { t } from "../i18n";
import { saveFile } from "./save-file";

export type Column<T> = {
  name: string;
  /** Text of a cell; `show` replaces it on the page. */
  text: (row: T) => string;
  show?: (row: T) => ReactNode;
  /** Numbers are aligned right. */
  number?: boolean;
  /** The column is in the CSV file, but not on the page. */
  savedOnly?: boolean;
};

type Props<T> = {
  name: string;
  columns: Column<T>[];
  rows: T[];
  id: (row: T) => string;
  /** Loads the rows to save, where the page shows only some. */
  all?: () => Promise<T[]>;
};

/** A table that can be saved as CSV. */
export function Table<T>({ name, columns, rows, id, all }: Props<T>) {
  const [error, setError] = useState<string>();
  const shown = columns.filter((column) => !column.savedOnly);
  const save = async () => {
    setError(undefined);
    const saved = (await all?.()) ?? rows;
    const lines = [
      columns.map((column) => column.name),
      ...saved.map((row) => columns.map(({ text }) => text(row))),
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
        <button
          type="button"
          className="plain"
          onClick={() => void save().catch(({ message }) => setError(message))}
          aria-label={t("Save {name} as CSV", { name })}
        >
          CSV
        </button>
      </div>
      {error !== undefined && (
        <p className="note bad" role="alert">
          {t("Nothing was saved. {error}", { error })}
        </p>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: makes a wide table scrollable by keyboard */}
      <section className="scroll" tabIndex={0} aria-label={name}>
        <table>
          <thead>
            <tr>
              {shown.map((column) => (
                <th key={column.name} scope="col" className={column.number ? "number" : undefined}>
                  {column.name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <tr key={id(row)}>
                {shown.map(({ name, text, show, number }) => (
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
