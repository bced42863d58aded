import { useState } from "preact/compat";
import { t } from "../../i18n";
import { useAccount, useApp } from "../../state/hooks";
import { deviceStore } from "../../state/storage";
import { useTask } from "../../ui/use-task";

const SHOWN = "mars.shown";

const shownTokens = (): string[] => JSON.parse(deviceStore.getItem(SHOWN) ?? "[]");

type Props = {
  token: string;
  /** Its symbol, where the button stands alone. */
  name?: string;
};

/** Wallets list only the tokens that were added to them. Offers that until it was done in this browser. */
export function ShowToken({ token, name }: Props) {
  const { link, network } = useApp();
  const wallet = useAccount()?.wallet ?? "";
  const [shown, set] = useState(() => shownTokens().includes(token));
  // Wallets list coins by themselves.
  const asCoin = network.file.mars?.convert === true && network.assetOf({ cw20: token }).coin !== undefined;
  const show = useTask(async () => {
    await link.show(token);
    deviceStore.setItem(SHOWN, JSON.stringify([...new Set([...shownTokens(), token])]));
    set(true);
  });
  if (asCoin || !link.listsTokens || (shown && name !== undefined)) return null;
  return (
    <button type="button" className="plain" disabled={show.busy} onClick={show.run}>
      {name === undefined
        ? t("Show in {wallet}", { wallet })
        : t("Show {name} in {wallet}", { name, wallet })}
    </button>
  );
}
