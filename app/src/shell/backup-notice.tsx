import { balance, totalValue } from "mars-sdk";
import { Backup, useBackedUp } from "../features/account/backup";
import { t } from "../i18n";
import { formatExact } from "../money/amount";
import { useAnswers, useApp } from "../state/hooks";
import { usePrices } from "../state/use-prices";

/** The most that a passkey wallet holds without a reminder, in uusdm. */
const SPENDING_MONEY = 100_000_000n;

/** Urges the user of a passkey wallet to write its recovery phrase down. */
export default function BackupNotice({ address }: { address: string }) {
  return useBackedUp(address) ? null : <Reminder address={address} />;
}

function Reminder({ address }: { address: string }) {
  const { assets } = useApp().network;
  const balances = useAnswers(assets.map((asset) => balance(address, asset)));
  const held = assets
    .map((asset, at) => ({ asset, amount: balances[at]?.value ?? 0n }))
    .filter(({ amount }) => amount > 0n);
  const prices = usePrices(held.map(({ asset }) => asset)).value;
  if (!prices || (totalValue(prices, held).value ?? 0n) <= SPENDING_MONEY) return null;
  return (
    <div className="band reminder">
      {t("Your wallet is worth over {amount} USDM. If you lose your passkey, you lose that money.", {
        amount: formatExact(SPENDING_MONEY, 6),
      })}{" "}
      <Backup address={address} className="plain" />
    </div>
  );
}
