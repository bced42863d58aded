import { packetsIn } from "../../chain/packets";
import { t } from "../../i18n";
import { formatCount } from "../../money/amount";
import { useAccount, useApp } from "../../state/hooks";
import type { Progress } from "../../wallet/transactions";
import { ShowToken } from "../account/show-token";
import { useRecord } from "../activity/use-reader";
import { Journey } from "./journey";
import { Receipt } from "./receipt";
import { Reference } from "./reference";

/** What a transaction did. One that sent something to another chain is not over until that arrives. */
export default function Done({ step: { events, hash, height, tx } }: { step: Progress & { stage: "done" } }) {
  const { network } = useApp();
  const record = useRecord(
    { hash, height: `${height}`, tx, tx_result: { code: 0, log: "", events } },
    useAccount()?.address,
  );
  const { actions, changes } = record;
  const block = <Reference hash={hash}>{t("Block {height}", { height: formatCount(height) })}</Reference>;
  const [packet] = packetsIn(events);
  if (packet) {
    return (
      <div className="note" role="status">
        <Journey packet={packet} />
        <Receipt of={{ ...record, recipients: [] }} />
        <span className="row">{block}</span>
      </div>
    );
  }
  return (
    <div className="note good" role="status">
      <b>{actions.length > 0 ? `${actions.join(". ")}.` : t("Done.")}</b>
      <Receipt of={record} />
      <span className="row">
        {block}
        {changes.map(
          ({ asset: { id, symbol }, amount }) =>
            amount > 0n &&
            "cw20" in id &&
            network.knownAsset(id) && <ShowToken key={id.cw20} token={id.cw20} name={symbol} />,
        )}
      </span>
    </div>
  );
}
