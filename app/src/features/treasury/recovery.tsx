import { Link } from "wouter";
import { rich } from "../../i18n";
import { useAnswer, useApp } from "../../state/hooks";

/** Shown above everything else while the treasury is in recovery. */
export function Recovery() {
  const { network } = useApp();
  const { value } = useAnswer(network.query("treasury", { recovery: {} }));
  if (!value?.running) return null;
  return (
    <p className="band" role="alert">
      {rich(
        "<b>The treasury is in recovery.</b> USDM can be exchanged for a share of its assets. Minting and redeeming resume when XMS supports USDM again. <link>Exit to the assets</link>",
        { link: <Link href="/mint?way=exit" /> },
      )}
    </p>
  );
}
