import { allCampaigns } from "mars-sdk";
import type { CampaignResponse } from "mars-sdk/schema/airdrop";
import { type FormEvent, useEffect, useId, useState } from "preact/compat";
import { type Entitlement, findEntitlement, type ReadFile, readFolder, readSite } from "../actions/airdrop";
import { vests, xmsClaim } from "../actions/claim";
import { explain } from "../actions/explain";
import { Answer } from "../features/figures/answer";
import { ErrorNote } from "../features/figures/error-note";
import { Source } from "../features/figures/source";
import { ActionButton, ActionStatus } from "../features/forms/action-button";
import { AddressField, useAddress } from "../features/forms/address-field";
import { t } from "../i18n";
import { UserError } from "../i18n/user-error";
import { format, formatExact } from "../money/amount";
import { formatTime } from "../money/time";
import { useAccount, useAnswer, useApp, useNow, useTitle } from "../state/hooks";
import { TextField } from "../ui/text-field";
import { useTask } from "../ui/use-task";

export default function Airdrops() {
  useTitle(t("Airdrops"));
  const { network } = useApp();
  const account = useAccount()?.address ?? "";
  const [typed, type] = useState<string>();
  const question = allCampaigns(network);
  const checked = useAddress(typed ?? account, "lookup");
  const { address = "" } = checked;
  return (
    <>
      <div className="lead">
        <h1>{t("Airdrops")}</h1>
        <p className="dim">{t("XMS for the accounts on a published list.")}</p>
      </div>
      <div className="limits">
        <div className="narrow">
          <AddressField label={t("Address")} value={typed ?? account} type={type} checked={checked} plain />
        </div>
        <Answer
          of={useAnswer(question)}
          empty={t("There is no airdrop yet.")}
          hasContent={({ campaigns }) => campaigns.length > 0}
        >
          {({ campaigns }) => (
            <>
              <div className="controls">
                {campaigns.map((campaign) => (
                  <Campaign key={campaign.label} campaign={campaign} address={address} />
                ))}
              </div>
              <div className="more">
                <Source of={[question]} name={t("the airdrops")} />
              </div>
            </>
          )}
        </Answer>
      </div>
    </>
  );
}

type Props = { campaign: CampaignResponse; address: string };

function Campaign({ campaign, address }: Props) {
  const { network } = useApp();
  const now = useNow();
  const { label, left, start, end, schedule } = campaign;
  const [place, setPlace] = useState(`/airdrops/${encodeURIComponent(label)}/`);
  const id = useId();
  const search = useTask(async (open: () => ReadFile) => {
    const claim = await findEntitlement(open(), network.address("airdrop"), campaign, address);
    if (claim === undefined) throw new UserError(t("This address is not on the list."));
    return { address, claim };
  });
  const { run: find, busy } = search;
  // What was found for another address no longer counts.
  const found = search.value?.address === address ? search.value : undefined;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void find(() => readSite(place));
  };
  // Most hosts publish the list at its usual place.
  const isConnected = useAccount()?.address === address;
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each account, and not while the place is typed
  useEffect(() => {
    search.reset();
    if (isConnected && now < end) void find(() => readSite(place));
  }, [address, isConnected]);
  const dates =
    now < start
      ? t("Opens on {time}", { time: formatTime(start, now) })
      : now < end
        ? t("Until {time}", { time: formatTime(end, now) })
        : t("Ended");
  return (
    <section className="stack">
      <h2>{label}</h2>
      <p className="dim">
        {[
          t("{amount} XMS left", { amount: format(BigInt(left), 6) }),
          dates,
          ...(schedule ? [t("Released over time")] : []),
        ].join(" · ")}
      </p>
      {!found?.claim && (
        <>
          <form className="input" onSubmit={submit}>
            <TextField label={t("Published list, on this site")} value={place} set={setPlace} />
            <button type="submit" className="button quiet" disabled={address === "" || busy}>
              {t("Find my claim")}
            </button>
          </form>
          <div className="input">
            <label htmlFor={`${id}folder`}>{t("Or its folder, on this computer")}</label>
            <input
              id={`${id}folder`}
              type="file"
              {...{ webkitdirectory: true }}
              disabled={address === ""}
              onChange={(event) => {
                const files = [...(event.currentTarget.files ?? [])];
                search.reset();
                void find(() => readFolder(files));
              }}
            />
          </div>
        </>
      )}
      <ErrorNote of={search.error} />
      {found?.claim && <Claim campaign={campaign} address={address} claim={found.claim} />}
      <ActionStatus place={`airdrop ${label}`} />
    </section>
  );
}

function Claim({ campaign: { label, schedule }, address, claim }: Props & { claim: Entitlement }) {
  const { network } = useApp();
  const now = useNow();
  const account = useAccount();
  const answer = useAnswer(
    network.query("airdrop", { simulate_claim: { label, account: address, ...claim } }),
  );
  const amount = `${formatExact(BigInt(claim.amount), 6)} XMS`;
  const contract = network.address("airdrop");
  return (
    <Answer of={answer} height="3rem">
      {({ refusal }) => {
        if (refusal) {
          const { problem, advice } = explain(refusal, now);
          return (
            <p className="note">
              <b>{amount}.</b> {problem} {advice}
            </p>
          );
        }
        if (account !== undefined && account.address !== address) {
          return (
            <p className="note">
              {t("{amount} can be claimed with the wallet of this address.", { amount })}
            </p>
          );
        }
        return (
          <ActionButton
            place={`airdrop ${label}`}
            statusElsewhere
            review={xmsClaim(network, claim.amount, ...(schedule ? [vests(amount)] : []))}
            calls={[{ contract, msg: { claim: { label, ...claim } } }]}
          >
            {t("Claim {amount}", { amount })}
          </ActionButton>
        );
      }}
    </Answer>
  );
}
