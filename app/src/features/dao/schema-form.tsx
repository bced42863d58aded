// A form for any message of any contract, made from its schema.

import { type AssetId, allPauses, type ContractName, isLocalRecipient, knownPools } from "mars-sdk";
import type { ReactNode } from "preact/compat";
import { useId, useState } from "preact/compat";
import { everPaused } from "../../chain/paused-pools";
import { humanize } from "../../chain/words";
import { t } from "../../i18n";
import { localizeDollars } from "../../money/amount";
import { entryText, entryValue } from "../../proposal/entry";
import { isObject, type Json, parseExact } from "../../proposal/json";
import { parameterAt, parametersWithin } from "../../proposal/parameters";
import { boundsOf, type Shape } from "../../proposal/shapes";
import { entryUnits, formatValue, type Place, wholeUnit } from "../../proposal/values";
import { useAnswer, useApp } from "../../state/hooks";
import { useAddress } from "../forms/address-field";
import { NumberInput } from "./number-input";

type Props = { shape: Shape; place: Place; value: unknown; put: (value: unknown) => void };

export function SchemaForm(props: Props) {
  const [typed, type] = useState("");
  if (props.place.path[0] !== "update_params") return <Fields {...props} sought={[]} />;
  const sought = typed.trim().toLowerCase().split(/\s+/);
  return (
    <div className="input">
      <input
        type="search"
        aria-label={t("Search parameters")}
        placeholder={t("Search parameters")}
        value={typed}
        onChange={(event) => type(event.currentTarget.value)}
      />
      <div className="parameters">
        {matches(props, sought) ? (
          <Fields {...props} sought={sought} />
        ) : (
          <p>{t("Nothing matches your search.")}</p>
        )}
      </div>
    </div>
  );
}

/** The fields of an object, or the entries of a list of fixed length. Anything else is a single input. */
function partsOf({ shape, place, value, put }: Props): Props[] | undefined {
  const { item } = shape;
  if (item && place.path[0] === "update_params" && Array.isArray(value) && value.length === shape.length) {
    return value.map((each, at) => ({
      shape: item,
      place: { ...place, path: [...place.path, at + 1] },
      value: each,
      put: (inner) => put(value.with(at, inner)),
    }));
  }
  if (shape.kind !== "object") return undefined;
  const values = isObject(value) ? value : {};
  return Object.entries(shape.fields ?? {}).map(([name, field]) => ({
    shape: field,
    place: { ...place, path: [...place.path, name], beside: values },
    value: values[name],
    put(inner) {
      const next = keepDigits(shape, place, values, { ...values, [name]: inner });
      put(shape.optional && Object.values(next).every((each) => each === undefined) ? undefined : next);
    },
  }));
}

/** An amount keeps its digits when another field changes its unit, as the choice of an asset does. */
function keepDigits({ fields = {} }: Shape, place: Place, before: Json, after: Json): Json {
  const next = { ...after };
  for (const [name, field] of Object.entries(fields)) {
    const path = [...place.path, name];
    const [from, to] = [before, after].map((beside) => entryUnits(field, { ...place, path, beside })[0]);
    if (from && to && from.size !== to.size)
      next[name] = entryValue(entryText(after[name], from), to, field.kind === "integer");
  }
  return next;
}

function matches(props: Props, sought: string[]): boolean {
  const { contract, path } = props.place;
  const parameter = parameterAt(contract, path);
  // It keeps its value, and a search still finds it.
  if (parameter?.unused && props.value !== undefined && sought[0] === "") return false;
  const text = [path.slice(2).join("."), parameter?.label, parameter?.effect].join(" ").toLowerCase();
  return partsOf(props)?.some((part) => matches(part, sought)) ?? sought.every((word) => text.includes(word));
}

function Fields({ sought, ...props }: Props & { sought: string[] }): ReactNode {
  const { path } = props.place;
  const inputs = partsOf(props)
    ?.filter((part) => matches(part, sought))
    .map((part) => <Fields key={part.place.path.at(-1)} {...part} sought={sought} />);
  if (inputs === undefined) return <Input {...props} />;
  if (path.length === 1 || path.at(-1) === "params") return inputs;
  return (
    <fieldset className="group">
      <legend>{humanize(String(path.at(-1)))}</legend>
      {inputs}
    </fieldset>
  );
}

function Input(props: Props) {
  const { shape, place, value } = props;
  const id = useId();
  const path = place.path.map(String);
  const parameter = parameterAt(place.contract, path);
  const doc = parameter?.effect ?? (shape.doc && localizeDollars(shape.doc));
  // In the message, parameters are below `params`; their bounds are not.
  const bounds = parameter?.range ?? boundsOf(place.contract, path.slice(path[1] === "params" ? 2 : 1));
  // The message's reading warns of a recipient that would lose the funds.
  const [message = "", ...field] = path;
  const isRecipient = isLocalRecipient(place.contract, message, field.join(".")) && typeof value === "string";
  const { problem } = useAddress(isRecipient && !place.network.contractAt(value) ? value : "", "lookup");
  const means = formatValue(value, shape, place);
  const [unit, ...smaller] = entryUnits(shape, place);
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
      {unit ? (
        <NumberInput
          id={id}
          units={[unit, ...smaller]}
          integer={shape.kind === "integer"}
          value={value}
          put={props.put}
        />
      ) : wholeUnit(place) ? (
        <div className="with-unit">
          <Control id={id} {...props} />
          <span>{wholeUnit(place)}</span>
        </div>
      ) : (
        <Control id={id} {...props} />
      )}
      {problem && <p className="note bad">{problem}</p>}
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
      onChange={(event) => put(read(event.currentTarget.value))}
    />
  );
}

type Option = { name: string; value: unknown };
type ChoiceProps = { id: string; options: Option[]; value: unknown; put: (value: unknown) => void };

function Choice({ id, options, value, put }: ChoiceProps) {
  const at = options.findIndex((option) => JSON.stringify(option.value) === JSON.stringify(value));
  return (
    <select id={id} value={at} onChange={(event) => put(options[Number(event.currentTarget.value)]?.value)}>
      <option value={-1}>–</option>
      {options.map((option, index) => (
        <option key={option.name} value={index}>
          {option.name}
        </option>
      ))}
    </select>
  );
}

/** The pause switches of the contract. */
function SwitchChoice({ id, contract, value, put }: Omit<ChoiceProps, "options"> & { contract: string }) {
  const { network } = useApp();
  const pools = useAnswer(contract === "swap" ? knownPools(network) : undefined).value?.pools ?? [];
  const paused = useAnswer(contract === "swap" ? everPaused(network) : undefined).value ?? [];
  const pauses =
    useAnswer(allPauses(network, contract as ContractName, [...pools, ...paused])).value?.pauses ?? [];
  const label = (of: unknown) => {
    if (typeof of === "string") return of;
    const [kind = "", what] = Object.entries(of as Json)[0] ?? [];
    return `${kind} ${kind === "asset" ? network.assetOf(what as AssetId).symbol : String(what)}`;
  };
  const options = pauses.map((pause) => ({ name: label(pause.switch), value: pause.switch }));
  return <Choice id={id} options={options} value={value} put={put} />;
}
