import { type AssetAmount, attributesOf, type Event, type Network, type Transaction } from "mars-sdk";
import type { ReactNode } from "preact/compat";
import { Link } from "wouter-preact";
import { invoiceAmount } from "../../actions/pay-invoice";
import { nameOf } from "../../chain/describe";
import { accountSearches } from "../../chain/history";
import { movesFor, netOf } from "../../chain/moves";
import { ownPart } from "../../chain/own-part";
import { payeesOf } from "../../chain/payees";
import { rich, t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { useApp } from "../../state/hooks";
import { Icon, type IconName } from "../../ui/marks";
import { summaryOf } from "../activity/entry";
import { History } from "../activity/history";
import { PaidPrice, PaidShop, paymentIn } from "../activity/shop-payment";
import { useReader } from "../activity/use-reader";
import { useDropNames } from "../distribution/use-drops";
import { BlockTime } from "../figures/block-time";
import { isSamePayee, type Recipient, useRecipients } from "../send/use-recipients";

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
  const changes = netOf(moves, you);
  const sums = changes.map((each) => (
    <b key={each.asset.key} className={each.amount > 0n ? "gain" : undefined}>
      {withSign(each)}
    </b>
  ));
  const { isOwn, told } = useReader(you)(events, useDropNames(events));
  const payment = paymentIn(network, events);
  if (isOwn && payment?.buyer === you) {
    // A payment from another chain takes nothing from the balances here.
    const end = (
      <>
        {changes.some(({ amount }) => amount < 0n) ? sums : <b>{invoiceAmount(payment)}</b>}
        <PaidPrice of={payment} />
      </>
    );
    return row("shop", <PaidShop of={payment} />, end);
  }
  const isIncome = !isOwn && told.length === 1 && changes.some(({ amount }) => amount > 0n);
  if (isIncome && payment?.payout === you) return row("shop", <PaidShop of={payment} owner={you} />, sums);
  const [other, ...more] = new Set(moves.map(({ from, to }) => (to === you ? from : to)));
  const hasStory = isOwn
    ? network.contractAt(other ?? "") || events.some((event) => isAbout(network, event, you))
    : ownPart(network, events, you).stories.length > 0;
  const [change] = changes;
  if (hasStory || !other || !change || more.length > 0 || changes.length > 1)
    return row(code ? "close" : "trade", summaryOf(of, told), !isOwn && sums);
  // An address with a memo is an exchange's, so money from it may come from any of its customers.
  const [payee = { address: other, memo: "" }] = isOwn ? payeesOf(network, of, you) : [];
  const known = recipients.find((each) => each.name && isSamePayee(each, payee));
  // Coins of another chain pass through an account of the transfer module.
  const crosses = events.some(({ type }) => type.endsWith("_packet"));
  const name = crosses ? t("another chain") : (known?.name ?? nameOf(network, other));
  return change.amount > 0n
    ? row("receive", rich("From <bdi>{name}</bdi>", { name }), sums)
    : row("send", rich("To <bdi>{name}</bdi>", { name }), sums);
}
