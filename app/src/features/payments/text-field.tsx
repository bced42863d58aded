import { useId } from "preact/compat";

export function TextField({
  label,
  value,
  set,
}: {
  label: string;
  value: string;
  set: (text: string) => void;
}) {
  const id = useId();
  return (
    <>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        dir="auto"
        autoComplete="off"
        value={value}
        onChange={(event) => set(event.currentTarget.value)}
      />
    </>
  );
}
