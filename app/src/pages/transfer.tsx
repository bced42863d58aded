import { type ConnectedChain, Network, type NetworkFile } from "mars-sdk";
import { type ReactNode, Suspense, useMemo } from "preact/compat";
import { Link, useSearch } from "wouter-preact";
import { prefixOf } from "../actions/addresses";
import { turned } from "../actions/channels";
import { laneChannel, laneLimit, returnable, sendable } from "../actions/transfer";
import { chainName } from "../chain/name";
import { fileOf, type Reach, withNode } from "../chain/reach";
import { titleCase } from "../chain/words";
import { AddressCheck } from "../features/account/address-check";
import Funding from "../features/account/funding";
import { OnChain, useAddressOn } from "../features/account/other-chains";
import { Answer, together } from "../features/figures/answer";
import { Source } from "../features/figures/source";
import { ManualReturn } from "../features/transfers/manual-return";
import { OwedRefunds } from "../features/transfers/owed-refunds";
import { TransferForm } from "../features/transfers/transfer-form";
import { Transfers } from "../features/transfers/transfers";
import { EscrowWarning } from "../features/treasury/escrows";
import { rich, t } from "../i18n";
import { useAccount, useAnswer, useApp, useRouteNames, useTitle } from "../state/hooks";
import { useChoice, useWay } from "../state/use-choice";
import { useReach } from "../state/use-reach";
import { lazy } from "../ui/lazy";
import { Tabs } from "../ui/tabs";

const RouteDesk = lazy(() => import("../features/hyperlane/route-desk"));

const UNREACHED: Reach = { chains: [], came: new Map(), foreign: [], spendable: [] };
const WAYS = { out: t("Send"), back: t("Deposit") };
type Way = keyof typeof WAYS;

export default function Transfer() {
  useTitle(t("Other chains"));
  const reach = useReach();
  const routes = useRouteNames();
  return (
    <Answer
      // Trouble with one kind of connection must not hide the other.
      of={together(
        reach.error && routes.value?.length ? { value: UNREACHED, ...reach } : reach,
        routes.error && reach.value?.chains.length ? { value: [], ...routes } : routes,
      )}
      height="30rem"
      hasContent={([{ chains }, names]) => chains.length + names.length > 0}
      empty={
        <>
          <h1>{t("No other chain is connected yet")}</h1>
          <div className="narrow">
            <AddressCheck>
              <Funding isolated />
            </AddressCheck>
          </div>
        </>
      }
    >
      {([found, names]) => <Desk {...found} routes={names} />}
    </Answer>
  );
}

function Desk({ chains, came, spendable, routes }: Reach & { routes: string[] }) {
  const { network } = useApp();
  const [way, setWay] = useWay(WAYS, "out");
  // Anybody can give an IBC chain a route's name as its ID, so the keys have a prefix.
  const options = Object.fromEntries([
    ...chains.map(({ chainId }) => [`ibc:${chainId}`, `${chainName(network, chainId)} (${chainId})`]),
    ...routes.map((route) => [route, titleCase(route)]),
  ]);
  const [chosen, choose] = useChoice<string>("chain", options, Object.keys(options)[0] ?? "");
  const linked = new URLSearchParams(useSearch()).get("chain") ?? chosen;
  const chain = chains.find(({ chainId }) => `ibc:${chainId}` === chosen);
  const name = chain ? chainName(network, chain.chainId) : titleCase(chosen);
  const file = chain && fileOf(network, spendable, chain.chainId);
  return (
    <>
      <div className="lead">
        <h1>
          {way === "out" ? t("Send to {chain}", { chain: name }) : t("Deposit from {chain}", { chain: name })}
        </h1>
        <div className="row">
          <ChainChoice options={options} chosen={chosen} choose={choose} />
          <Tabs name={t("Direction")} of={WAYS} chosen={way} choose={setWay} />
        </div>
      </div>
      {linked !== chosen && (
        <p className="band">
          {t("The chain in your link is not available. This form is for {chain}.", { chain: name })}
        </p>
      )}
      {chain === undefined ? (
        <Suspense fallback={<div className="wait page-wait" role="status" aria-label={t("Loading")} />}>
          {way === "back" && <InRecovery />}
          <RouteDesk key={chosen} name={chosen} way={way} />
        </Suspense>
      ) : chain.active ? (
        <Open key={chain.chainId + way} chain={chain} came={came} way={way} file={file} />
      ) : (
        <p className="note bad">
          {rich(
            "<b>Transfers are unavailable.</b> No relayer has submitted {chain} blocks for weeks, so this chain can no longer verify them. The validators can restore the connection by a vote.",
            { chain: name },
          )}
        </p>
      )}
    </>
  );
}

type Props = { chain: ConnectedChain; came: Map<string, string>; way: Way; file: NetworkFile | undefined };

function Open({ chain, came, way, file }: Props) {
  const { network } = useApp();
  const bridge = network.has("bridge");
  const question = bridge ? network.query("bridge", { lanes: {} }) : undefined;
  const listed = useAnswer(question);
  const all = listed.value?.lanes ?? [];
  const pauses = useAnswer(bridge ? network.query("bridge", { pauses: {} }) : undefined).value?.pauses ?? [];
  const lanes = all.filter((lane) => laneChannel(network, chain, lane) !== undefined);
  const limits = lanes.map((lane) => laneLimit(network, lane, way === "out" ? "out" : "home", pauses));
  const other = useMemo(() => file && new Network(file), [file]);
  const account = useAccount();
  // The form begins with the first asset that it gets.
  if (bridge && listed.value === undefined) return <Answer of={listed}>{() => null}</Answer>;

  if (way === "out") {
    const assets = sendable(network, chain, lanes, other, came);
    return (
      <TransferForm
        assets={assets}
        to={chainName(network, chain.chainId)}
        there={other}
        prefix={prefixOf(network, chain.chainId)}
        limits={limits}
      >
        <OwedRefunds tokens={lanes.map((lane) => lane.token)} />
        <Transfers channels={chain.channels} to={chainName(network, chain.chainId)} />
        {question && (
          <div className="more">
            <Source of={[question]} name={t("these limits")} />
          </div>
        )}
      </TransferForm>
    );
  }
  const reachable = withNode(network, chain.chainId) && file;
  return (
    <>
      <InRecovery />
      <EscrowWarning from={chain.chainId} />
      {reachable && network.has("gateway") && (
        <p className="note">
          {rich("Want USDM? <link>Mint it with one transfer</link>, without needing a fee coin here.", {
            link: <Link href="/gateway" />,
          })}
        </p>
      )}
      {other === undefined || reachable === undefined ? (
        <AddressCheck>
          <ManualReturn chain={chain} limits={limits} />
        </AddressCheck>
      ) : (
        <Elsewhere file={reachable}>
          <TransferForm
            assets={returnable(network, chain, lanes, other)}
            to={chainName(network)}
            there={network}
            prefix={network.file.bech32_prefix}
            own={account?.address}
            limits={limits}
          >
            <Transfers channels={chain.channels.map(turned)} to={chainName(network)} />
          </TransferForm>
        </Elsewhere>
      )}
    </>
  );
}

/** Shows its children on another chain, once the wallet can sign there. */
function Elsewhere({ file, children }: { file: NetworkFile; children: ReactNode }) {
  const { gate } = useAddressOn(file, "sign");
  return gate ? <div className="narrow">{gate}</div> : <OnChain file={file}>{children}</OnChain>;
}

/** In recovery, USDM is worth its share of the assets, but only on this chain. */
function InRecovery() {
  const { network } = useApp();
  const running = useAnswer(network.has("treasury") ? network.query("treasury", { recovery: {} }) : undefined)
    .value?.running;
  if (!running) return null;
  return (
    <p className="band" role="alert">
      {rich(
        "<b>The treasury is in recovery.</b> Bring your USDM here first, then <link>cash out at the treasury</link>. There is enough for everyone, whoever comes first.",
        { link: <Link href="/mint?way=exit" /> },
      )}
    </p>
  );
}

function ChainChoice({
  options,
  chosen,
  choose,
}: {
  options: Record<string, string>;
  chosen: string;
  choose: (id: string) => void;
}) {
  if (Object.keys(options).length < 2) return null;
  return (
    <select
      className="button quiet"
      aria-label={t("Other chain")}
      value={chosen}
      onChange={(event) => choose(event.currentTarget.value)}
    >
      {Object.entries(options).map(([id, label]) => (
        <option key={id} value={id}>
          {label}
        </option>
      ))}
    </select>
  );
}
