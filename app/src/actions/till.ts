// What a till believes. Anybody can open a merchant with any name, and list any key in it.

import type { MerchantResponse } from "mars-sdk/schema/payments";

/** The key of this device, and the merchant that its user chose. */
export type Till = {
  merchant: number;
  key: string;
  /** What the user saw when choosing. Tills stored before 0.16.0 lack it, and adopt what they first show. */
  seen?: { owner: string; payout: string };
};

export const tillOf = ({ merchant, details: { owner, payout } }: MerchantResponse, key: string): Till => ({
  merchant,
  key,
  seen: { owner, payout },
});

/** Whether the merchant pays somebody else, or belongs to somebody else, than when the user chose it. */
export const hasChanged = ({ seen }: Till, { details }: MerchantResponse) =>
  seen !== undefined && (seen.payout !== details.payout || seen.owner !== details.owner);

/** A shop that `you` are about to open. `after` is the number of the last merchant that existed before. */
export type Opening = { you: string; name: string; publicKey: string; after: number };

/** The shop once it exists. No third party can make an account the owner of a new merchant. */
export const opened = (merchants: MerchantResponse[], { you, name, publicKey, after }: Opening) =>
  merchants.find(
    ({ merchant, details }) =>
      merchant > after &&
      details.owner === you &&
      details.payout === you &&
      details.name === name &&
      details.keys.includes(publicKey),
  );

/** The most tills that the payments contract lets a shop have. */
export const MAX_TILLS = 5;

/** A short name for a till's public key, which its screen and the owner's both show: 9F3A-07C2. */
export const tillTag = (publicKey: string): string =>
  `${publicKey.slice(-8, -4)}-${publicKey.slice(-4)}`.toUpperCase();
