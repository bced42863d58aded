import { type ComponentProps, useId } from "preact/compat";

type Props = Pick<ComponentProps<"input">, "inputMode" | "maxLength" | "disabled" | "max"> & {
  label: string;
  value: string;
  set: (text: string) => void;
  type?: "date";
  /** Why the value cannot be used. It is not shown while the field is empty. */
  problem?: string | false | undefined;
};

export function TextField({ label, set, problem, ...rest }: Props) {
  const id = useId();
  const isInvalid = rest.value.trim() !== "" && Boolean(problem);
  const input = { ...rest, id, autoComplete: "off", "aria-invalid": isInvalid };
  return (
    <div className="input">
      <label htmlFor={id}>{label}</label>
      <input dir="auto" {...input} onChange={(event) => set(event.currentTarget.value)} />
      {isInvalid && <p className="note bad">{problem}</p>}
    </div>
  );
}
