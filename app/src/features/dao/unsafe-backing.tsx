import { allSources, assetKey } from "mars-sdk";
import { t } from "../../i18n";
import { formatExact, parseDecimal, percent } from "../../money/amount";
import {
  type Backing,
  type Effect,
  effectOf,
  type Risk,
  risksOfChange,
} from "../../proposal/backing-settings";
import { executedBy, type Reading } from "../../proposal/read";
import { type Answered, useAnswer, useApp } from "../../state/hooks";
import { Details } from "../../ui/problem";
import { mapAnswer, together } from "../figures/answer";

function describe({ name, figure }: Risk, { reserve }: Backing): string {
  switch (name) {
    case "fixed price":
      return t(
        "After this proposal, several assets back USDM, and one has a fixed price. If it falls, anyone can mint with it and exit with the others.",
      );
    case "mint limit":
      return t(
        "After this proposal, several assets back USDM, and the daily mint limit exceeds its default. That limit bounds the loss from a wrong price.",
      );
    case "no limits":
      return t("After this proposal, the XMS reserve has no limits, so a wrong price could empty it.");
    case "outflow":
      return t(
        "After this proposal, a wrong price could take {outflow} XMS a day from the reserve, which is more than 1% of its {reserve} XMS.",
        { outflow: formatExact(figure, 6), reserve: formatExact(reserve?.amount ?? 0n, 6) },
      );
    case "mint rate":
      return t(
        "After this proposal, users can mint {rate} of the supply cap a day. A wrong price can raise that cap, so the XMS that exits take from the reserve has no fixed limit.",
        { rate: percent(figure) },
      );
    case "exit limit":
      return t(
        "After this proposal, an exit can pay up to {amount} XMS per USDM, so exits of a million USDM could empty the reserve. This limit counts whole XMS, not base units.",
        { amount: formatExact(figure, 18) },
      );
  }
}

function useReserve(): Answered<Backing["reserve"]> {
  const { network } = useApp();
  const solvency = useAnswer(network.query("treasury", { solvency: {} }));
  const answer = useAnswer(network.query("treasury", { reserve_limits: {} }));
  return mapAnswer(together(solvency, answer), ([{ reserve }, { limits }]) => ({
    amount: BigInt(reserve),
    limits: limits
      ? { perDay: BigInt(limits.per_day.capacity), perUsdm: parseDecimal(limits.per_usdm) }
      : undefined,
  }));
}

function useBacking(): Answered<Backing> {
  const { network } = useApp();
  const answers = together(
    useAnswer(network.query("treasury", { assets: {} })),
    useAnswer(allSources(network)),
    useAnswer(network.query("treasury", { config: {} })),
  );
  return mapAnswer(answers, ([{ assets }, { sources }, { params }]) => ({
    capped: assets.filter(({ cap }) => cap !== "0").map(({ asset }) => assetKey(asset)),
    held: assets.filter(({ held }) => held !== "0").map(({ asset }) => assetKey(asset)),
    fixed: sources.filter(({ source }) => "fixed" in source).map(({ asset }) => assetKey(asset)),
    rate: BigInt(params.mint_limit.rate),
    floor: BigInt(params.mint_limit.floor),
  }));
}

/** Warns if a proposal changes the backing or the reserve, and leaves either unsafe. */
export function UnsafeBacking({ readings }: { readings: Reading[] }) {
  const executed = readings.flatMap(executedBy);
  const effects = executed.flatMap(({ call }) => (call && effectOf(call)) ?? []);
  const unclear = executed.some(
    ({ call, undecoded, packed }) =>
      undecoded && (call ? ["treasury", "oracle", "governance"].includes(call.contract) : packed),
  );
  return (unclear || effects.length > 0) && <Risks effects={effects} unclear={unclear} />;
}

function Risks({ effects, unclear }: { effects: Effect[]; unclear: boolean }) {
  const backing = useBacking();
  const reserve = useReserve();
  const { value, error } = together(backing, reserve);
  const warnings: string[] = [];
  if (backing.value) {
    const before: Backing = { ...backing.value, reserve: reserve.value };
    const after = effects.reduce((state, effect) => effect(state), before);
    warnings.push(...risksOfChange(before, after).map((risk) => describe(risk, after)));
  }
  const reason = unclear ? t("A message cannot be decoded.") : "";
  if (unclear || error !== undefined)
    warnings.push(
      t("The effect on the backing and the XMS reserve could not be checked. {reason}", { reason }),
    );
  else if (value === undefined)
    return <p className="note">{t("Checking the backing and the XMS reserve…")}</p>;
  return warnings.map((warning, at) => (
    <div key={warning} className="note bad">
      {warning}
      <Details of={at === warnings.length - 1 ? error : undefined} />
    </div>
  ));
}
