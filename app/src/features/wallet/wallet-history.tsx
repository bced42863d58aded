import { type AssetAmount, attributesOf, type Event, type Network, type Transaction } from "mars-sdk";
import type { ReactNode } from "preact/compat";
import { Link } from "wouter-preact";
import { invoiceAmount } from "../../actions/pay-invoice";
import { nameOf } from "../../chain/describe";
import { accountSearches } from "../../chain/history";
import { isSignedBy, movesFor, netOf } from "../../chain/moves";
import { rich, t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { useApp } from "../../state/hooks";
import { Icon, type IconName } from "../../ui/marks";
import { summaryOf } from "../activity/entry";
import { History } from "../activity/history";
import { PaidPrice, PaidShop, paymentIn } from "../activity/shop-payment";
import { BlockTime } from "../figures/block-time";
import { usePurchase } from "../payments/purchases";
import { type Recipient, useRecipients } from "../send/use-recipients";

/** An account's history as a bank's app shows it: who, when and how much. */
export default function WalletHistory({ address }: { address: string }) {
  const { network } = useApp();
  const [recipients = []] = useRecipients(address);
  return (
    <History
      queries={accountSearches(network, address)}
      pageSize={5}
      account={address}
      entry={(each) => <Line key={each.hash} of={each} you={address} recipients={recipients} />}
    />
  );
}

const withSign = ({ asset, amount }: AssetAmount): string =>
  `${amount > 0n ? "+" : ""}${formatExact(amount, asset.decimals, 2).replace("-", "−")} ${asset.symbol}`;

/** Whether a contract of the protocol, other than a token, names the account in an event. */
function isAbout(network: Network, event: Event, you: string): boolean {
  const { _contract_address: cw20 = "", ...said } = attributesOf(event);
  return (
    Boolean(network.contractAt(cw20)) && !network.knownAsset({ cw20 }) && Object.values(said).includes(you)
  );
}

function Line({ of, you, recipients }: { of: Transaction; you: string; recipients: Recipient[] }) {
  const { network } = useApp();
  const { events, code } = of.tx_result;
  const row = (icon: IconName, title: ReactNode, end?: ReactNode) => (
    <li>
      <Link href={`/tx/${of.hash}`} className="row-link">
        <span className="disc">
          <Icon name={icon} />
        </span>
        <span className="row-text">
          <span>{title}</span>
          <span className="dim">
            <BlockTime height={Number(of.height)} />
          </span>
        </span>
        {end && <span className="row-end">{end}</span>}
      </Link>
    </li>
  );
  const moves = movesFor(network, events, you);
  const isOwn = isSignedBy(events, you);
  const payment = paymentIn(network, events);
  const purchase = usePurchase(you, payment);
  // Anybody can pay their own shop through the gateway in another's name.
  if (payment?.buyer === you && (isOwn || purchase)) {
    const end = (
      <>
        <b>−{invoiceAmount(payment)}</b>
        <PaidPrice of={payment} />
      </>
    );
    return row("shop", <PaidShop of={payment} />, end);
  }
  const hasStory = events.some((event) => isAbout(network, event, you));
  // Strangers send nothing, or worthless coins, to put an address or a slogan here.
  if (!isOwn && !hasStory && !code && moves.length === 0) return null;
  const [other, ...more] = new Set(moves.map(({ from, to }) => (to === you ? from : to)));
  const [change, ...changes] = netOf(moves, you);
  const crosses = events.some(({ type }) => type.endsWith("_packet"));
  if (other && change && more.length + changes.length === 0 && !hasStory && !network.contractAt(other)) {
    // Coins of another chain pass through an account of the transfer module.
    const name = crosses
      ? t("another chain")
      : recipients.find(({ address }) => address === other)?.name || nameOf(network, other);
    return change.amount > 0n
      ? row("receive", rich("From <bdi>{name}</bdi>", { name }), <b className="gain">{withSign(change)}</b>)
      : row("send", rich("To <bdi>{name}</bdi>", { name }), <b>{withSign(change)}</b>);
  }
  return row(code ? "close" : "trade", summaryOf(network, of, you));
}
