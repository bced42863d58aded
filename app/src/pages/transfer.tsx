import { useEffect, useMemo, useState } from "react";
import { Link, useLocation, useSearch } from "wouter";

import { laneChannel, laneLimit, returnable, sendable } from "../actions/transfer";
import { type ConnectedChain, connectedChains, originOf } from "../chain/ibc";
import { Network, type NetworkFile } from "../chain/network";
import { openApp } from "../open-app";
import { AccountGate } from "../ui/account-gate";
import { Answer } from "../ui/answer";
import { type Answered, type App, AppContext, useAccount, useAnswer, useApp, useTitle } from "../ui/hooks";
import { ManualReturn } from "../ui/manual-return";
import { OwedRefunds } from "../ui/owed-refunds";
import { Source } from "../ui/source";
import { Tabs } from "../ui/tabs";
import { TransferForm } from "../ui/transfer-form";
import { Transfers } from "../ui/transfers";

const WAYS = { out: "Send", back: "Bring back" };
type Way = keyof typeof WAYS;

/** The other chains, and the channels over which the coins of the network file came from them. */
type Reach = { chains: ConnectedChain[]; came: Map<string, string> };

export default function Transfer() {
  useTitle("Other chains");
  const { live, network } = useApp();
  const [reach, set] = useState<Answered<Reach>>({});
  useEffect(() => {
    const read = async () => {
      const chains = await connectedChains(live);
      const came = new Map<string, string>();
      for (const { id, key } of network.assets) {
        if (!("native" in id) || !id.native.startsWith("ibc/")) continue;
        const { channels } = await originOf(live, id.native);
        // Coins that came over several chains have to go back the same way.
        if (channels.length === 1) came.set(key, channels[0]?.channel ?? "");
      }
      set({ value: { chains, came } });
    };
    read().catch((error: Error) => set({ error: error.message }));
  }, [live, network]);
  return (
    <Answer
      of={reach}
      height="30rem"
      hasContent={({ chains }) => chains.length > 0}
      empty={
        <>
          <h1>No other chain is connected yet</h1>
          <p>Anyone can connect one by running a relayer.</p>
        </>
      }
    >
      {(found) => <Desk {...found} />}
    </Answer>
  );
}

/** The apps of other chains. They stay open, so that coming back to the page is instant. */
const opened = new Map<string, App>();

function appOf(file: NetworkFile): App {
  const app = opened.get(file.chain_id) ?? openApp(file);
  opened.set(file.chain_id, app);
  return app;
}

function Desk({ chains, came }: Reach) {
  const { network } = useApp();
  const way: Way = new URLSearchParams(useSearch()).get("way") === "back" ? "back" : "out";
  const [, navigate] = useLocation();
  const [chosen, choose] = useState(chains[0]?.chainId ?? "");
  const chain = chains.find(({ chainId }) => chainId === chosen) ?? chains[0];
  const file = network.file.mars.chains?.find(({ chain_id }) => chain_id === chain?.chainId);
  if (chain === undefined) return null;
  return (
    <>
      <div className="lead">
        <h1>{way === "out" ? `Send to ${chain.chainId}` : `Bring back from ${chain.chainId}`}</h1>
        <div className="row">
          {chains.length > 1 && (
            <select
              className="button quiet"
              aria-label="Other chain"
              value={chain.chainId}
              onChange={(event) => choose(event.target.value)}
            >
              {chains.map(({ chainId }) => (
                <option key={chainId}>{chainId}</option>
              ))}
            </select>
          )}
          <Tabs
            name="Direction"
            of={WAYS}
            chosen={way}
            choose={(next) =>
              navigate(next === "out" ? "/transfer" : "/transfer?way=back", { replace: true })
            }
          />
        </div>
      </div>
      {chain.active ? (
        <Open key={chain.chainId + way} chain={chain} came={came} way={way} file={file} />
      ) : (
        <p className="note bad">
          <b>Nothing can pass at the moment.</b> No relayer has reported the blocks of {chain.chainId} for
          weeks, so this chain can no longer verify them. The validators can repair it by a vote.
        </p>
      )}
    </>
  );
}

type Props = { chain: ConnectedChain; came: Map<string, string>; way: Way; file: NetworkFile | undefined };

function Open({ chain, came, way, file }: Props) {
  const home = useApp();
  const { network } = home;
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
      <TransferForm assets={assets} to={chain.chainId} there={other} limits={limits}>
        <OwedRefunds tokens={lanes.map((lane) => lane.token)} />
        <Transfers
          channels={chain.channels}
          to={chain.chainId}
          other={file && account && appOf(file)}
          names={other}
        />
        {question && (
          <div className="more">
            <Source of={[question]} name="these limits" />
          </div>
        )}
      </TransferForm>
    );
  }
  return (
    <>
      <InRecovery />
      {other === undefined || file === undefined ? (
        <ManualReturn chain={chain} limits={limits} />
      ) : account === undefined ? (
        <div className="narrow">
          <AccountGate>{null}</AccountGate>
        </div>
      ) : (
        <Elsewhere file={file}>
          <TransferForm
            assets={returnable(network, chain, lanes, other)}
            to={network.file.chain_id}
            there={network}
            limits={limits}
          >
            <Transfers
              channels={chain.channels.map(({ here, there }) => ({ here: there, there: here }))}
              to={network.file.chain_id}
              other={home}
              names={network}
            />
          </TransferForm>
        </Elsewhere>
      )}
    </>
  );
}

/** Shows its children with the other chain in place of this one, and the same wallet. */
function Elsewhere({ file, children }: { file: NetworkFile; children: React.ReactNode }) {
  const { wallet, address } = useAccount() ?? {};
  const app = appOf(file);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another account here is another one there
  useEffect(() => {
    if (wallet !== undefined) void app.link.connect(wallet);
  }, [app, wallet, address]);
  return <AppContext value={app}>{children}</AppContext>;
}

/** In recovery, USDM is worth its share of the assets, but only on this chain. */
function InRecovery() {
  const { network } = useApp();
  const running = useAnswer(network.has("treasury") ? network.query("treasury", { recovery: {} }) : undefined)
    .value?.running;
  if (!running) return null;
  return (
    <p className="band" role="alert">
      <b>The treasury is in recovery.</b> Bring your USDM here first, then{" "}
      <Link href="/mint?way=exit">exit to the assets</Link>. There is enough for everyone, whoever comes
      first.
    </p>
  );
}
