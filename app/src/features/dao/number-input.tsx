import { useEffect, useState } from "preact/compat";
import { t } from "../../i18n";
import type { EntryUnit } from "../../proposal/entry";
import { readEntry, showEntry } from "../../proposal/entry";

type Props = {
  id: string;
  units: [EntryUnit, ...EntryUnit[]];
  /** Whether the message has it as a JSON number rather than a string. */
  integer: boolean;
  value: unknown;
  put: (value: unknown) => void;
};

/** A number with its unit. What cannot be read goes into the message as typed, which marks it as faulty. */
export function NumberInput({ id, units, integer, value, put }: Props) {
  const stored = /^\d+$/.test(String(value)) ? BigInt(String(value)) : undefined;
  const [name, choose] = useState(units.find(({ size }) => (stored ?? 0n) % size === 0n)?.name);
  const unit = units.find((each) => each.name === name) ?? units[0];
  const [text, type] = useState(stored === undefined ? String(value ?? "") : showEntry(stored, unit));
  const read = (typed: string): unknown => {
    const number = readEntry(typed, unit);
    if (number === undefined) return typed || undefined;
    return integer && number <= Number.MAX_SAFE_INTEGER ? Number(number) : String(number);
  };
  // The typed number keeps its digits when its unit changes, for example with the choice of an asset.
  useEffect(() => {
    if (text !== "" && read(text) !== value) put(read(text));
  });
  return (
    <div className="with-unit">
      <input
        id={id}
        inputMode="decimal"
        autoComplete="off"
        value={text}
        aria-invalid={text !== "" && stored === undefined}
        onChange={({ currentTarget }) => {
          type(currentTarget.value);
          put(read(currentTarget.value));
        }}
      />
      {units.length === 1 ? (
        <span>{unit.name}</span>
      ) : (
        <select
          aria-label={t("Unit")}
          value={unit.name}
          onChange={({ currentTarget }) => choose(currentTarget.value)}
        >
          {units.map((each) => (
            <option key={each.name} value={each.name}>
              {each.name}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}
