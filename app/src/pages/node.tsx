import { type ReactNode, useState } from "preact/compat";
import { TestCoins } from "../features/account/test-coins";
import { Answer } from "../features/figures/answer";
import { ErrorNote } from "../features/figures/error-note";
import { Json } from "../features/figures/source";
import { rich, t } from "../i18n";
import { formatCount } from "../money/amount";
import { formatTime } from "../money/time";
import { useAccount, useApp, useLive, useLoad, useTitle } from "../state/hooks";
import { useTask } from "../ui/use-task";

const HOUR = 3_600;
const JUMPS = [
  { name: t("A minute"), seconds: 60 },
  { name: t("An hour"), seconds: HOUR },
  { name: t("A day"), seconds: 24 * HOUR },
  { name: t("A week"), seconds: 7 * 24 * HOUR },
];

/** Developer controls of a test chain. */
export default function Node() {
  useTitle(t("Node"));
  const { live } = useApp();
  const { block } = useLive();
  const account = useAccount();
  const info = useLoad(["node"], () => live.rpc.call("dev_nodeInfo"), { every: 3_000 });
  const [snapshots, setSnapshots] = useState<number[]>([]);

  const task = useTask((work: () => Promise<string>) => work().finally(() => live.refresh()));
  const run = (method: string, params: object, done: (answer: unknown) => string | Promise<string>) =>
    task.run(() => live.rpc.call(method, params).then(done));
  const forward = (seconds: number) =>
    run("dev_increaseTime", { seconds }, async () => {
      await live.rpc.call("dev_mine", { blocks: 1 });
      return t("Time moved forward. New prices arrive within a minute.");
    });
  const snapshot = () =>
    run("dev_snapshot", {}, (answer) => {
      const { id } = answer as { id: number };
      setSnapshots((all) => [...all, id]);
      return t("Snapshot {id} was taken.", { id });
    });
  const revert = (id: number) =>
    run("dev_revert", { id }, () => {
      setSnapshots((all) => all.filter((each) => each < id));
      return t("The chain is back at snapshot {id}.", { id });
    });

  return (
    <Answer of={info} height="24rem">
      {(value) => (
        <div className="page">
          <section>
            <p className="band">
              {rich(
                "<b>This is a test chain: its coins are worth nothing.</b> Changes made here affect everybody who uses the chain.",
              )}
            </p>
            <h1>
              {block &&
                t("Block {height}, {time}", {
                  height: formatCount(block.height),
                  time: formatTime(block.time, block.time),
                })}
            </h1>
            <p role="status">{task.value}</p>
            <ErrorNote of={task.error} />
          </section>
          <div className="controls">
            <Controls name={t("Move time forward")}>
              {JUMPS.map(({ name, seconds }) => (
                <button
                  key={name}
                  type="button"
                  className="button quiet"
                  onClick={() => void forward(seconds)}
                >
                  {name}
                </button>
              ))}
            </Controls>
            <Controls name={t("Produce blocks")}>
              {[1, 10, 100].map((blocks) => (
                <button
                  key={blocks}
                  type="button"
                  className="button quiet"
                  onClick={() =>
                    void run("dev_mine", { blocks }, () =>
                      t("{blocks, plural, one {# block was} other {# blocks were}} produced.", { blocks }),
                    )
                  }
                >
                  {blocks}
                </button>
              ))}
            </Controls>
            <Controls name={t("Snapshots")}>
              <button type="button" className="button quiet" onClick={() => void snapshot()}>
                {t("Take a snapshot")}
              </button>
              {snapshots.map((id) => (
                <button key={id} type="button" className="button quiet" onClick={() => void revert(id)}>
                  {t("Back to snapshot {id}", { id })}
                </button>
              ))}
            </Controls>
            {account && (
              <Controls name={t("Coins for {name}", { name: account.name })}>
                <TestCoins address={account.address} className="button quiet" />
              </Controls>
            )}
          </div>
          <section>
            <h2>{t("Node information")}</h2>
            <Json of={value} name={t("Node information")} />
          </section>
        </div>
      )}
    </Answer>
  );
}

const Controls = ({ name, children }: { name: string; children: ReactNode }) => (
  <section className="stack">
    <h2>{name}</h2>
    <div className="row">{children}</div>
  </section>
);
