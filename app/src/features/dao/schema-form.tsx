// A form for any message of any contract, made from its schema.

import type { AssetId } from "mars-sdk";
import { useId, useState } from "react";
import { humanize } from "../../chain/words";
import { t } from "../../i18n";
import { formatTyped, parseTyped } from "../../money/typed";
import { isObject, type Json, parseExact } from "../../proposal/json";
import { parameterAt, parametersWithin } from "../../proposal/parameters";
import { boundsOf, type Shape } from "../../proposal/shapes";
import { formatValue, type Place, rawUnit, wholeUnit } from "../../proposal/values";
import { useAnswer, useApp } from "../../state/hooks";

type Props = { shape: Shape; place: Place; value: unknown; put: (value: unknown) => void };

export function SchemaForm(props: Props) {
  const { shape, place, value, put } = props;
  if (shape.kind !== "object") return <Input {...props} />;
  const values = isObject(value) ? value : {};
  const inputs = Object.entries(shape.fields ?? {}).map(([name, field]) => (
    <SchemaForm
      key={name}
      shape={field}
      place={{ ...place, path: [...place.path, name], beside: values }}
      value={values[name]}
      put={(inner) => {
        const next = { ...values, [name]: inner };
        put(shape.optional && Object.values(next).every((each) => each === undefined) ? undefined : next);
      }}
    />
  ));
  if (place.path.length === 1) return inputs;
  return (
    <fieldset className="group">
      <legend>{humanize(String(place.path.at(-1)))}</legend>
      {inputs}
    </fieldset>
  );
}

function Input(props: Props) {
  const { shape, place, value } = props;
  const id = useId();
  const path = place.path.map(String);
  const parameter = parameterAt(place.contract, path);
  const doc = parameter?.effect ?? shape.doc;
  // In the message, parameters are below `params`; their bounds are not.
  const bounds = parameter?.range ?? boundsOf(place.contract, path.slice(path[1] === "params" ? 2 : 1));
  const means = formatValue(value, shape, place);
  const whole = wholeUnit(shape, place);
  const [from, to] = [bounds?.min, bounds?.max].map(
    (end) => formatValue(shape.kind === "integer" ? Number(end) : end, shape, place) ?? end,
  );
  const range = bounds && t("From {from} to {to}.", { from, to });
  return (
    <div className="input">
      <label htmlFor={id}>
        {parameter?.label ?? humanize(path.at(-1) ?? "")}
        {shape.optional && <span className="dim"> {t("(optional)")}</span>}
      </label>
      <div className="with-unit">
        {whole ? (
          <WholeAmount key={whole.decimals} id={id} decimals={whole.decimals} {...props} />
        ) : (
          <Control id={id} {...props} />
        )}
        <span>{whole?.symbol ?? rawUnit(shape, place)}</span>
      </div>
      <p className="dim">
        {parameter && <code>{path.at(-1)}</code>} {[doc, range].filter(Boolean).join(" ")}{" "}
        {means !== String(value) && !means?.startsWith('"') && <b>{means}</b>}
      </p>
      {[...parametersWithin(place.contract, path, shape)].map(([name, { label, effect }]) => (
        <p key={name} className="dim">
          <b>{label}</b> <code>{name}</code> {effect}
        </p>
      ))}
    </div>
  );
}

/** An amount in whole tokens. What cannot be read goes into the message as typed, which marks it as faulty. */
function WholeAmount({ id, decimals, value, put }: Props & { id: string; decimals: number }) {
  const [typed, type] = useState<string>();
  const read = (text: string) => {
    const units = parseTyped(text, decimals);
    return typeof units === "bigint" ? units.toString() : text || undefined;
  };
  const stored = String(value ?? "");
  const shown = /^\d+$/.test(stored) ? formatTyped(BigInt(stored), decimals) : stored;
  return (
    <input
      id={id}
      inputMode="decimal"
      autoComplete="off"
      value={typed !== undefined && read(typed) === value ? typed : shown}
      onChange={({ target }) => {
        type(target.value);
        put(read(target.value));
      }}
    />
  );
}

function Control({ id, shape, place: { network, contract, path }, value, put }: Props & { id: string }) {
  if (shape.type === "AssetBase") {
    const options = network.assets.map((asset) => ({ name: asset.symbol, value: asset.id }));
    return <Choice id={id} options={options} value={value} put={put} />;
  }
  if (path.at(-1) === "switch") return <SwitchChoice id={id} contract={contract} value={value} put={put} />;
  if (shape.words && Object.keys(shape.fields ?? {}).length === 0) {
    return (
      <Choice
        id={id}
        options={shape.words.map((each) => ({ name: humanize(each), value: each }))}
        value={value}
        put={put}
      />
    );
  }
  if (shape.kind === "boolean") {
    const options = [
      { name: t("yes"), value: true },
      { name: t("no"), value: false },
    ];
    return <Choice id={id} options={options} value={value} put={put} />;
  }
  const number = shape.kind === "integer";
  const text = typeof value === "string" ? value : value === undefined ? "" : JSON.stringify(value);
  const read = (typed: string): unknown => {
    if (typed === "") return undefined;
    if (number) return /^\d{1,15}$/.test(typed) ? Number(typed) : typed;
    if (shape.kind === "string") return typed;
    try {
      return parseExact(typed);
    } catch {
      return typed;
    }
  };
  return (
    <input
      id={id}
      value={text}
      inputMode={number || shape.type?.startsWith("Uint") ? "numeric" : "text"}
      autoComplete="off"
      onChange={(event) => put(read(event.target.value))}
    />
  );
}

type Option = { name: string; value: unknown };
type ChoiceProps = { id: string; options: Option[]; value: unknown; put: (value: unknown) => void };

function Choice({ id, options, value, put }: ChoiceProps) {
  const at = options.findIndex((option) => JSON.stringify(option.value) === JSON.stringify(value));
  return (
    <select id={id} value={at} onChange={(event) => put(options[Number(event.target.value)]?.value)}>
      <option value={-1}>–</option>
      {options.map((option, index) => (
        <option key={option.name} value={index}>
          {option.name}
        </option>
      ))}
    </select>
  );
}

/** Contracts with pause switches of their own kinds. */
export type Pausing = "treasury" | "swap" | "staking" | "collector";

/** The pause switches of the contract. */
function SwitchChoice({ id, contract, value, put }: Omit<ChoiceProps, "options"> & { contract: string }) {
  const { network } = useApp();
  const pauses = useAnswer(network.query(contract as Pausing, { pauses: {} })).value?.pauses ?? [];
  const label = (of: unknown) => {
    if (typeof of === "string") return of;
    const [kind = "", what] = Object.entries(of as Json)[0] ?? [];
    return `${kind} ${kind === "asset" ? network.assetOf(what as AssetId).symbol : String(what)}`;
  };
  const options = pauses.map((pause) => ({ name: label(pause.switch), value: pause.switch }));
  return <Choice id={id} options={options} value={value} put={put} />;
}
