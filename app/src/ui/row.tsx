import type { ReactNode } from "preact/compat";

/** A line of a list of facts. */
export const Row = ({ name, value }: { name: string; value: ReactNode }) => (
  <div>
    <dt>{name}</dt>
    <dd>{value}</dd>
  </div>
);
