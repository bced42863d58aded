import { balance } from "mars-sdk";
import { format, UNKNOWN } from "../../money/amount";
import { useAnswer, useApp } from "../../state/hooks";

/** An account that is not open, with enough to recognize it. */
export function AccountPreview({ name, address }: { name: string; address: string }) {
  const { network } = useApp();
  const held = useAnswer(network.has("usdm") ? balance(address, network.asset("USDM")) : undefined);
  return (
    <div className="note">
      <p>{name}</p>
      <b>{`${held.value === undefined ? UNKNOWN : format(held.value, 6)} USDM`}</b>
      <p className="address">{address}</p>
    </div>
  );
}
