// Where an owner sees a shop's tills, adds a staff phone and removes a lost one.

import { useState } from "preact/compat";
import { Link } from "wouter-preact";
import { readTillCode } from "../../actions/codes";
import { tillTag } from "../../actions/till";
import { t } from "../../i18n";
import { useAccount, useAnswer, useApp } from "../../state/hooks";
import { deviceStore } from "../../state/storage";
import { useStored } from "../../state/use-stored";
import { TextField } from "../../ui/text-field";
import { Connect } from "../account/connect";
import { Answer } from "../figures/answer";
import { ActionStatus } from "../forms/action-button";
import { Scanner } from "../scan/scanner";
import { ShopName } from "./shop";
import { TillChange, tillsPlace } from "./till-change";
import { useShops } from "./use-shops";

type Props = {
  merchant: number;
  /** The public key of this device. */
  own?: string;
  /** The public key that a link asks to add. */
  linked?: string;
};

export function Tills({ merchant, own, linked = "" }: Props) {
  const { network } = useApp();
  const keys = useAnswer(network.query("payments", { merchant: { merchant } })).value?.details.keys;
  // The chain has only keys. Staff names stay on the owner's device.
  const [names = {}, setNames] = useStored<Record<string, string>>(
    deviceStore,
    `till-names.${merchant}`,
    (all) => Object.values(all).every((name) => typeof name === "string"),
  );
  const [code, setCode] = useState(linked);
  if (keys === undefined) return null;
  const reading = readTillCode(code);
  const nameOf = (key: string): string | undefined => (key === own ? t("This device") : names[key]);
  return (
    <section className="stack">
      <h2>{t("Tills")}</h2>
      <ul className="rows entries">
        {[...new Set(keys)].map((key) => (
          <li key={key}>
            <span className="row-text">
              <b>{tillTag(key)}</b> <bdi className="dim">{nameOf(key)}</bdi>
            </span>
            <TillChange merchant={merchant} publicKey={key} change="remove" name={nameOf(key)}>
              {t("Remove")}
            </TillChange>
          </li>
        ))}
      </ul>
      <details open={linked !== ""}>
        <summary>{t("Add a staff phone")}</summary>
        <div className="stack">
          <p className="dim">{t("On that phone, open Till and choose “Join a shop as staff”.")}</p>
          <Scanner read={readTillCode} found={setCode} />
          <TextField
            label={t("Or paste its link or key")}
            value={code}
            set={setCode}
            problem={reading.problem}
          />
          {reading.problem !== undefined ? null : keys.includes(reading.value) ? (
            <p className="note good" role="status">
              {t("Till {tag} belongs to your shop. On that phone, enter the shop number {merchant}.", {
                tag: tillTag(reading.value),
                merchant,
              })}
            </p>
          ) : (
            <>
              <TextField
                label={t("Whose phone is it? (optional)")}
                value={names[reading.value] ?? ""}
                set={(name) => setNames((all) => ({ ...all, [reading.value]: name }))}
              />
              <TillChange
                merchant={merchant}
                publicKey={reading.value}
                change="add"
                name={nameOf(reading.value)}
              >
                {t("Add till {tag}", { tag: tillTag(reading.value) })}
              </TillChange>
            </>
          )}
        </div>
      </details>
      <ActionStatus place={tillsPlace(merchant)} />
    </section>
  );
}

/** What a staff phone's code opens if the owner scans it with the camera app. */
export function AddLinkedTill({ publicKey }: { publicKey: string }) {
  const you = useAccount()?.address;
  const all = useShops();
  const mine = all.value?.filter(({ details }) => details.owner === you) ?? [];
  return (
    <div className="stack narrow">
      <h1>{t("Add a staff phone")}</h1>
      <Answer of={all} hasContent={() => mine.length > 0} empty={t("Connect the wallet that owns the shop.")}>
        {() =>
          mine.map((shop) => (
            <div key={shop.merchant} className="slip stack">
              <p>
                <ShopName shop={shop} />
              </p>
              <Tills merchant={shop.merchant} linked={publicKey} />
            </div>
          ))
        }
      </Answer>
      {you === undefined && <Connect className="button main" />}
      <Link href="/till">{t("Go to the till")}</Link>
    </div>
  );
}
