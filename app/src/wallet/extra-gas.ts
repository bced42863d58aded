import { randomExtraGas } from "mars-sdk/signing";

/**
 * The random part of this tab's gas limits. One draw serves every preview and signature, so the fee on display is the
 * one that is signed. A tab sends in turn, so its draw only has to differ from those of other tabs and devices.
 */
export const extraGas: number = randomExtraGas();
