import type { Channel } from "mars-sdk";
import { type ReactNode, useEffect, useRef, useState } from "preact/compat";
import type { Feed } from "../../chain/feed";
import { type Packet, sentPackets } from "../../chain/packets";
import { t } from "../../i18n";
import { type Answered, useAccount, useApp, useLoad, useStore } from "../../state/hooks";
import { Answer } from "../figures/answer";
import { Journey } from "../forms/journey";

/** Transfers shown, the newest ones. */
const SHOWN = 5;

/** The account's transfers to the chain named `to`, and how far they are. */
export function Transfers({ channels, to }: { channels: Channel[]; to: string }) {
  const account = useAccount();
  const answer = useSent(channels);
  if (account === undefined) return null;
  return (
    <TransferList of={answer} to={to}>
      {(packet) => (
        <li key={`${packet.channel} ${packet.sequence}`}>
          <Journey packet={packet} />
        </li>
      )}
    </TransferList>
  );
}

type ListProps<T> = { of: Answered<T[]>; to: string; children: (transfer: T) => ReactNode };

export function TransferList<T>({ of, to, children }: ListProps<T>) {
  return (
    <section>
      <h2>{t("Your transfers")}</h2>
      <Answer
        of={of}
        height="4rem"
        hasContent={(all) => all.length > 0}
        empty={t("You have not sent anything to {to} yet.", { to })}
      >
        {(all) => <ul className="parts">{all.slice(0, SHOWN).map(children)}</ul>}
      </Answer>
      <p className="dim">{t("Only recent transfers are listed. A block explorer has the older ones.")}</p>
    </section>
  );
}

/** The account's last transfers, newest first. They come from the chain, so a reload or another device loses none. */
export function useSent(channels: Channel[]): Answered<Packet[]> {
  const app = useApp();
  const address = useAccount()?.address;
  const [feeds] = useState(() => new Map<string, Feed>());
  return useHistory(
    ["packets", address, channels],
    address ? () => sentPackets(app, address, channels, feeds) : undefined,
  );
}

/** Loads a large list after each transaction from this browser, and otherwise rarely. */
export function useHistory<T>(key: unknown[], load: (() => Promise<T>) | undefined): Answered<T> {
  const app = useApp();
  const steps = [...useStore(app.transactions.watch, app.transactions.all).values()];
  const newest = useRef(0);
  newest.current = Math.max(
    newest.current,
    ...steps.map((step) => (step.stage === "done" ? step.height : 0)),
  );
  const [list] = key;
  useEffect(() => {
    const reload = () => void app.live.cache.invalidateQueries({ queryKey: ["loaded", list] });
    return app.transactions.watchOtherTabs(reload);
  }, [app.live, app.transactions, list]);
  return useLoad([...key, newest.current], load, { every: 60_000 });
}
