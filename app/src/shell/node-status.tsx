import { useEffect, useState } from "preact/compat";
import type { Connection } from "../chain/live";
import { rich, t } from "../i18n";
import { formatCount } from "../money/amount";
import { formatDuration, formatTime } from "../money/time";
import { useLive } from "../state/hooks";

const WORDS: Partial<Record<Connection, string>> = {
  connecting: t("Connecting"),
  lost: t("Node unreachable"),
  "wrong chain": t("Wrong chain"),
};

/** Up to this many seconds the age is not counted, so that the header stays calm while all is well. */
const RECENT = 15;

/** The age of the newest block in words, counting up. */
function useAge(): string {
  const live = useLive();
  const [, tick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => tick(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, []);
  return live.age() < RECENT ? t("just now") : t("{age} ago", { age: formatDuration(live.age()) });
}

/** The connection to the node, and its newest block. */
export function NodeStatus() {
  const { connection, block, chainId } = useLive();
  const age = useAge();
  return (
    <div className="node-status" title={chainId}>
      <span className="pulse" data-line={connection}>
        <i key={block?.height} />
        <span className="pulse-word">
          {WORDS[connection] ?? (block && t("Block {height}", { height: formatCount(block.height) }))}
        </span>
      </span>
      {block && <span>{age}</span>}
    </div>
  );
}

/** Says above every page why its figures may be missing or out of date. */
export function NodeTrouble() {
  const { connection, block, chainId, waking } = useLive();
  if (connection === "live" || connection === "connecting")
    return (
      waking > 0 && (
        <p className="band" role="status">
          {rich("<b>Reconnecting.</b> The figures may be out of date.")}
        </p>
      )
    );
  const words = {
    lost: rich("<b>No node is responding.</b> The app keeps trying."),
    stalled: rich(
      "<b>The latest block is stale.</b> The node is behind, the chain has halted, or this device's clock is wrong.",
    ),
    "wrong chain": rich("<b>The node does not run {chainId}.</b> Nothing can be sent.", { chainId }),
  };
  return (
    <p className="band" role="alert">
      {words[connection]}{" "}
      {block && t("The figures are from {time}.", { time: formatTime(block.time, Date.now() / 1000) })}
    </p>
  );
}
