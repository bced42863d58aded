import { parseJson } from "mars-sdk";
import type { Boosts, DropResponse, RewardRound } from "mars-sdk/schema/membership";
import { useState } from "preact/compat";
import { findListed, type Listed } from "../../actions/drop-list";
import { explain } from "../../actions/explain";
import { artOf, mintCall, priceOf } from "../../actions/membership";
import { formatAmount } from "../../actions/preview";
import { t } from "../../i18n";
import { UserError } from "../../i18n/user-error";
import { formatCount, percent } from "../../money/amount";
import { formatDate, formatTime } from "../../money/time";
import { useAccount, useAnswer, useApp, useNow } from "../../state/hooks";
import { useTask } from "../../ui/use-task";
import { ErrorNote } from "../figures/error-note";
import { ActionButton } from "../forms/action-button";
import { useDropDetails } from "./use-drops";

type CardProps = { drop: DropResponse; boosts: Boosts | undefined; place: string };

/** A drop, with the button to get one of its tokens. */
export function DropCard({ drop, boosts, place }: CardProps) {
  const { network } = useApp();
  const now = useNow();
  const account = useAccount()?.address;
  const { details, minted, reward } = drop;
  const { name, text, supply, end, list, open } = details;
  const art = useDropDetails([drop.drop])[0]?.art;
  const picture = art && artOf(art, minted);
  const boost = boosts?.[details.class];
  const [listed, setListed] = useState<Listed>();
  const question =
    account === undefined
      ? undefined
      : network.query("membership", { simulate_mint: { drop: drop.drop, account, ...listed } });
  const { receipt, refusal } = useAnswer(question).value ?? {};
  const price = priceOf(network, details.price);
  const left = supply - minted;
  const running = left > 0 && now <= end;
  const opens = open && now < open.start ? open.start : undefined;
  const onlyListed = !open && !listed;
  return (
    <li>
      <img src={picture} alt="" width="240" height="240" />
      <h3>{name}</h3>
      <p>
        <b>{price ? formatAmount(price) : open ? t("Free") : t("Given by the MarsDAO")}</b> ·{" "}
        {running
          ? t("{count} left until {date}", { count: formatCount(left), date: formatDate(end, now) })
          : left > 0
            ? t("Ended")
            : t("Sold out")}
      </p>
      {boost !== undefined && (
        <p>{t("Wear it to earn {percent} more rewards.", { percent: percent(boost) })}</p>
      )}
      <p className="dim">{text}</p>
      {reward && <Reward round={reward} running={running} />}
      {running && onlyListed && (
        <p className="dim">
          {list
            ? t("Only for accounts on the allowlist.")
            : t("The MarsDAO has not yet decided who can get it.")}
        </p>
      )}
      {running && !onlyListed && refusal && <p className="dim">{explain(refusal, now).problem}</p>}
      {running && !onlyListed && (
        <ActionButton
          place={place}
          statusElsewhere
          quiet
          disabled={!receipt}
          review={
            price
              ? {
                  pays: [price],
                  gets: [],
                  picture,
                  facts: [
                    { name: t("You get"), value: name },
                    ...(boost === undefined ? [] : [{ name: t("Boost while worn"), value: percent(boost) }]),
                  ],
                }
              : "none"
          }
          calls={[mintCall(network, drop, listed)]}
        >
          {opens === undefined || listed
            ? price
              ? t("Buy")
              : t("Claim")
            : t("From {time}", { time: formatTime(opens, now) })}
        </ActionButton>
      )}
      {running && list && account && !listed && now >= list.start && (
        <OnList root={list.root} drop={drop.drop} account={account} found={setListed} />
      )}
    </li>
  );
}

/** A drop's latest reward, which only the tokens that existed at its funding get. */
function Reward({ round: { each, until }, running }: { round: RewardRound; running: boolean }) {
  const now = useNow();
  const amount = formatAmount({ asset: useApp().network.asset("XMS"), amount: BigInt(each) });
  return (
    <p>
      {now <= until
        ? t("Earlier tokens can collect {amount} each until {date}.", {
            amount,
            date: formatDate(until, now),
          })
        : t("The reward of {amount} has ended.", { amount })}{" "}
      {running && <b>{t("A new token does not get this reward.")}</b>}
    </p>
  );
}

type Props = { root: string; drop: number; account: string; found: (listed: Listed) => void };

/** Looks for the account in the published list, which is a file. */
function OnList({ root, drop, account, found }: Props) {
  const contract = useApp().network.address("membership");
  const read = useTask(async (file: File | undefined) => {
    const text = (await file?.text()) ?? "";
    try {
      const listed = await findListed(parseJson(text), { contract, drop, root }, account);
      if (!listed) throw new UserError(t("You are not on this list."));
      found(listed);
    } catch (error) {
      throw error instanceof SyntaxError ? new UserError(t("This is not a list.")) : error;
    }
  });
  return (
    <details>
      <summary>{t("I am on the allowlist")}</summary>
      <div className="input">
        <label htmlFor={`list-${drop}`}>{t("The published list")}</label>
        <input
          id={`list-${drop}`}
          type="file"
          accept=".json"
          onChange={(event) => void read.run(event.currentTarget.files?.[0])}
        />
        <ErrorNote of={read.error} />
      </div>
    </details>
  );
}
