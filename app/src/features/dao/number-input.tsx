import { useState } from "preact/compat";
import { t } from "../../i18n";
import { parseTyped } from "../../money/typed";
import type { EntryUnit } from "../../proposal/entry";
import { entryText, entryValue, numberIn, showEntry } from "../../proposal/entry";

type Props = {
  id: string;
  units: [EntryUnit, ...EntryUnit[]];
  /** Whether the message has it as a JSON number rather than a string. */
  integer: boolean;
  value: unknown;
  put: (value: unknown) => void;
};

/** A number with its unit. It always shows `value`, which another tab may change, and writes only on input. */
export function NumberInput({ id, units, integer, value, put }: Props) {
  const stored = numberIn(value);
  const [typed, setTyped] = useState<{ text: string; size: bigint }>();
  const chosen = units.find(({ size }) => size === typed?.size);
  const isOwn = typed && chosen && entryValue(typed.text, chosen, integer) === value;
  const unit = isOwn ? chosen : (units.find(({ size }) => (stored ?? 0n) % size === 0n) ?? units[0]);
  const text = isOwn ? typed.text : entryText(value, unit);
  const enter = (text: string, unit: EntryUnit): void => {
    setTyped({ text, size: unit.size });
    put(entryValue(text, unit, integer));
  };
  const parsed = parseTyped(text, 18);
  const step = `${showEntry(1n, units.at(-1) ?? unit)} ${units.at(-1)?.name}`;
  return (
    <>
      <div className="with-unit">
        <input
          id={id}
          inputMode="decimal"
          autoComplete="off"
          value={text}
          aria-invalid={text !== "" && stored === undefined}
          onChange={({ currentTarget }) => enter(currentTarget.value, unit)}
        />
        {units.length === 1 ? (
          <span>{unit.name}</span>
        ) : (
          <select
            aria-label={t("Unit")}
            value={unit.name}
            onChange={({ currentTarget }) => enter(text, units[currentTarget.selectedIndex] ?? unit)}
          >
            {units.map((each) => (
              <option key={each.name} value={each.name}>
                {each.name}
              </option>
            ))}
          </select>
        )}
      </div>
      {text !== "" && stored === undefined && (
        <p className="note bad">
          {typeof parsed === "string" ? parsed : t("Enter a multiple of {step}.", { step })}
        </p>
      )}
    </>
  );
}
