import "../ui/look/membership.css";

import { type Call, tokensOf } from "mars-sdk";
import type { Boosts, WornResponse, WornToken } from "mars-sdk/schema/membership";
import { useState } from "preact/compat";
import { xmsClaim } from "../actions/claim";
import { boostOf, type Member, memberOf, partner, wearCalls } from "../actions/membership";
import { Connect } from "../features/account/connect";
import { DropCard } from "../features/distribution/drop-card";
import { Answer, mapAnswer, together } from "../features/figures/answer";
import { Source } from "../features/figures/source";
import { ActionButton, ActionStatus } from "../features/forms/action-button";
import { AddressForm } from "../features/forms/address-form";
import { t } from "../i18n";
import { percent } from "../money/amount";
import {
  type Answered,
  useAccount,
  useAnswer,
  useAnswers,
  useApp,
  useLoad,
  useProgress,
  useTitle,
} from "../state/hooks";
import { SheetButton } from "../ui/sheet-button";

const PLACE = "membership";

export default function Membership() {
  useTitle(t("Membership"));
  const { network } = useApp();
  const address = useAccount()?.address;
  const worn = useAnswer(
    address === undefined ? undefined : network.query("membership", { worn: { account: address } }),
  ).value;
  const boosts = useAnswer(network.query("membership", { config: {} })).value?.boosts;
  const query = network.query("membership", { drops_without_art: { limit: 100 } });
  const drops = useAnswer(query);
  return (
    <>
      <div className="lead">
        <h1>
          {worn && worn.boost > 0
            ? t("Your membership boost is {percent}", { percent: percent(worn.boost) })
            : t("Wear a pass, and earn more on your stake")}
        </h1>
      </div>
      <div className="page">
        <ActionStatus place={PLACE} />
        {address === undefined ? (
          <section className="stack narrow">
            <p>{t("Connect a wallet to see your passes, captains and items.")}</p>
            <Connect className="button main" />
          </section>
        ) : (
          worn && <Gallery address={address} worn={worn} boosts={boosts} />
        )}
        <section className="stack">
          <h2>{t("Available drops")}</h2>
          <p className="dim">
            {t(
              "You can wear one pass, one captain and one item. Their boosts add up, and raise your rewards for staking and liquidity, up to a limit.",
            )}
          </p>
          <Answer
            of={drops}
            empty={t("There are no drops yet.")}
            hasContent={({ drops }) => drops.length > 0}
          >
            {({ drops }) => (
              <ul className="gallery">
                {[...drops].reverse().map((drop) => (
                  <DropCard key={drop.drop} drop={drop} boosts={boosts} place={PLACE} />
                ))}
              </ul>
            )}
          </Answer>
          <div className="more">
            <Source of={[query]} name={t("the drops")} />
          </div>
        </section>
      </div>
    </>
  );
}

/** The tokens of an account. Pictures are large and hardly change, so they are read once per transaction. */
function useMembers(address: string): Answered<Member[]> {
  const { live, network } = useApp();
  const owned = useAnswer(tokensOf(network, address));
  const tokens = owned.value?.tokens;
  const step = useProgress(PLACE);
  const [last, setLast] = useState("");
  if (step?.stage === "done" && step.hash !== last) setLast(step.hash);
  const read = async (id: string) =>
    memberOf(id, await live.query(network.query("membership", { nft_info: { token_id: id } })));
  const members = useLoad(["members", tokens, last], tokens && (() => Promise.all(tokens.map(read))));
  return mapAnswer(together(members, owned), ([all]) => all);
}

type GalleryProps = { address: string; worn: WornResponse; boosts: Boosts | undefined };

function Gallery({ address, worn, boosts }: GalleryProps) {
  const { network } = useApp();
  const answer = useMembers(address);
  const members = answer.value;
  const contract = network.address("membership");
  const wearing = new Set(worn.tokens.map((token) => token.token_id));
  if (members === undefined)
    return (
      <Answer of={answer} height="24rem">
        {() => null}
      </Answer>
    );
  const rewarded = members.filter((member) => member.rewarded).slice(0, 20);
  return (
    <section className="stack">
      <h2>{t("Yours")}</h2>
      {worn.behind && (
        <ActionButton
          place={PLACE}
          statusElsewhere
          quiet
          review="none"
          calls={[{ contract, msg: { tell: { account: address } } }]}
        >
          {t("Retry the failed boost update")}
        </ActionButton>
      )}
      {rewarded.length > 0 && <Rewards ids={rewarded.map(({ id }) => id)} />}
      {members.length === 0 && <p className="dim">{t("You have none yet.")}</p>}
      <ul className="gallery">
        {members.map((member) => (
          <Card
            key={member.id}
            member={member}
            worn={worn.tokens}
            boosts={boosts}
            other={partner(members, member, wearing)}
          />
        ))}
      </ul>
    </section>
  );
}

function Rewards({ ids }: { ids: string[] }) {
  const { network } = useApp();
  const rewards = useAnswers(ids.map((token_id) => network.query("membership", { reward: { token_id } })));
  const sum = together(...rewards).value?.reduce((all, { waiting }) => all + BigInt(waiting), 0n);
  return (
    <ActionButton
      place={PLACE}
      statusElsewhere
      quiet
      review={sum === undefined ? undefined : xmsClaim(network, sum)}
      calls={[network.call("membership", { claim_reward: { token_ids: ids } })]}
    >
      {t("Collect rewards for {count, plural, one {one token} other {# tokens}}", { count: ids.length })}
    </ActionButton>
  );
}

type CardProps = { member: Member; worn: WornToken[]; boosts: Boosts | undefined; other: Member | undefined };

function Card({ member, worn, boosts, other }: CardProps) {
  const { id, name, image, kind, level } = member;
  const { network } = useApp();
  const contract = network.address("membership");
  const boost = worn.find((token) => token.token_id === id)?.boost;
  const offered = boost === undefined ? boosts && boostOf(boosts, member) : undefined;
  const wear = wearCalls(network, member, worn);
  const act = (label: string, ...calls: Call[]) => (
    <ActionButton place={PLACE} statusElsewhere quiet review="none" calls={calls}>
      {label}
    </ActionButton>
  );
  return (
    <li data-worn={boost !== undefined || undefined}>
      <img src={image} alt="" width="240" height="240" />
      <h3>{name}</h3>
      <p className="dim">
        {kind === "Item" ? t("Item, level {level}", { level }) : kind}
        {boost !== undefined && <b> · {t("worn, {percent} more", { percent: percent(boost) })}</b>}
      </p>
      {offered !== undefined && (
        <p>
          {t("Wear it to earn {percent} more rewards.", { percent: percent(offered) })}{" "}
          {wear.length > 1 && t("It replaces the one that you wear.")}
        </p>
      )}
      <div className="row">
        {boost === undefined
          ? act(t("Wear"), ...wear)
          : act(t("Take off"), { contract, msg: { take_off: { token_id: id } } })}
        {other && (
          <SheetButton
            name={t("Forge")}
            title={t("Raise {name} to level {level}", { name, level: level + 1 })}
          >
            <p>{t("{name} is burned for it.", { name: other.name })}</p>
            {act(t("Burn {name}", { name: other.name }), {
              contract,
              msg: { forge: { keep: id, burn: other.id } },
            })}
          </SheetButton>
        )}
        {boost === undefined && (
          <SheetButton name={t("Give away")} title={t("Give {name} away", { name })}>
            <AddressForm
              label={t("Address of the new owner")}
              place={PLACE}
              calls={(recipient) => [{ contract, msg: { transfer_nft: { recipient, token_id: id } } }]}
            >
              {t("Send")}
            </AddressForm>
          </SheetButton>
        )}
      </div>
    </li>
  );
}
