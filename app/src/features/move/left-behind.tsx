import { bankBalances, tokensOf } from "mars-sdk";
import { Link } from "wouter-preact";
import { formatBalance } from "../../actions/preview";
import { listOf, t } from "../../i18n";
import { formatCount } from "../../money/amount";
import { type Holding, spendable } from "../../portfolio/holdings";
import { useRemoteBalances } from "../../portfolio/use-balances";
import { usePositions } from "../../portfolio/use-portfolio";
import { type Answered, useAnswer, useApp } from "../../state/hooks";
import type { Passkey } from "../../wallet/passkey/store";
import { mapAnswer } from "../figures/answer";
import { isEveryShop, useShops } from "../payments/use-shops";
import { Outbox } from "../transfers/outbox";
import { Uncounted } from "../wallet/uncounted";

type Item = { text: string; href: string };

const itemOf = ({ name, href, amounts }: Holding): Item => ({
  text: `${name}: ${listOf(amounts.map(formatBalance))}`,
  href,
});

/** What a transfer of the connected account's balances does not move. Links fill in the `successor` as recipient. */
export function LeftBehind({ address, successor }: { address: string; successor?: Passkey | undefined }) {
  const { network } = useApp();
  const positions = usePositions(address);
  const { chains } = useRemoteBalances();
  const remote = mapAnswer(chains, (all) =>
    all.flatMap(({ first, amounts }) => {
      const to = successor?.accounts.find(({ chainId }) => chainId === first.chain.file.chain_id)?.address;
      return amounts
        .map(spendable)
        .map((each) => itemOf(to ? { ...each, href: `${each.href}&to=${to}` } : each));
    }),
  );
  const unlisted = mapAnswer(useAnswer(bankBalances(address, network)), (coins) =>
    [...coins.keys()].some((denom) => !network.knownAsset(network.assetOfCoin(denom).id))
      ? [
          {
            text: t("Send them with Keplr and your old 24 words."),
            href: "/manual/guides/web-app#move-to-a-new-wallet",
          },
        ]
      : [],
  );
  return (
    <section className="slip stack">
      <h2>{t("What stays behind")}</h2>
      <p>
        {t(
          "Only your balances on this chain move. Anyone with this wallet's passkey can still reach the rest, so withdraw it when you can, and come back here.",
        )}
      </p>
      {positions.map(({ name, holdings }) => (
        <Part key={name} name={name} items={mapAnswer(holdings, (all) => all.map(itemOf))} />
      ))}
      {network.has("membership") && <Memberships address={address} />}
      {network.has("payments") && <Shops address={address} />}
      <Part name={t("On other chains")} items={remote} />
      <Uncounted chains={{ value: chains.value ?? [] }} hasUnlisted={false} />
      <Part name={t("Coins that the app does not list")} items={unlisted} />
      {network.has("gateway") && <Outbox />}
      <p className="dim small">
        {t(
          "These stay too, but are not checked here: airdrops, rewards for trades or from validators, deposits and roles in the DAO, transfers under way, and unlisted tokens, pools and chains.",
        )}
      </p>
    </section>
  );
}

/** Shows nothing only if it is known to be empty. */
function Part({ name, items: { value, error } }: { name: string; items: Answered<Item[]> }) {
  if (value?.length === 0 && error === undefined) return null;
  return (
    <div style={{ overflowWrap: "anywhere" }}>
      <h3>{name}</h3>
      {value?.map(({ text, href }) => (
        <p key={text}>
          <Link href={href}>{text}</Link>
        </p>
      ))}
      {error !== undefined ? (
        <p className="note warn">{t("This could not be read in full, so more may stay behind.")}</p>
      ) : (
        value === undefined && <p className="dim">{t("Loading")}</p>
      )}
    </div>
  );
}

function Memberships({ address }: { address: string }) {
  const items = mapAnswer(useAnswer(tokensOf(useApp().network, address)), ({ tokens }) =>
    tokens.length > 0
      ? [{ text: t("Passes and items: {count}", { count: formatCount(tokens.length) }), href: "/membership" }]
      : [],
  );
  return <Part name={t("Membership")} items={items} />;
}

function Shops({ address }: { address: string }) {
  const shops = useShops();
  const items = mapAnswer(shops, (all) =>
    all
      .filter(({ details }) => [details.owner, details.payout].includes(address))
      .map(({ merchant, details: { name, payout } }) => ({
        text:
          payout === address
            ? t("Shop {merchant} still pays into the old wallet: {name}", { merchant, name })
            : t("Shop {merchant} still belongs to the old wallet: {name}", { merchant, name }),
        href: "/manual/guides/shop#change-the-owner",
      })),
  );
  const isPartial = shops.value && !isEveryShop(shops.value);
  return <Part name={t("Shops")} items={isPartial ? { ...items, error: "too many shops" } : items} />;
}
