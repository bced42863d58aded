import { blockTime } from "../../chain/past";
import { t } from "../../i18n";
import { formatCount } from "../../money/amount";
import { formatTime } from "../../money/time";
import { useApp, useLoad, useNow } from "../../state/hooks";

/** When a block was made, or its number if the node cannot say. */
export function BlockTime({ height }: { height: number }) {
  const { live } = useApp();
  const now = useNow();
  const { value, error } = useLoad(["time", height], () => blockTime(live, height));
  if (value != null) return formatTime(value, now);
  return value === null || error !== undefined ? t("Block {height}", { height: formatCount(height) }) : null;
}
