import { toBech32 } from "@cosmjs/encoding";
import { remoteRoute } from "mars-sdk/hyperlane";
import { describe, expect, test } from "vitest";
import { marsChain, network as withRoutes } from "../../../../sdk/test/hyperlane";
import { network } from "../../test/network";
import { textOf } from "../../test/render";
import { SendDesk } from "../hyperlane/send-desk";
import type { Evm } from "../hyperlane/use-evm";
import { TransferForm } from "../transfers/transfer-form";
import { SendForm } from "./send-form";

const scene = { answers: {}, now: 0 };

describe.each([
  ["refuses a burn address", 0, true],
  ["takes an account", 7, false],
])("a form %s", (_, byte, isRefused) => {
  const bytes = new Uint8Array(20).fill(byte);
  const check = (text: string) => expect(text.includes("This is a burn address")).toBe(isRefused);

  test("on this chain", () => {
    const path = `/send?to=${toBech32("mars", bytes)}`;
    check(textOf(<SendForm assets={[network.asset("USDM")]} scanner={null} />, { ...scene, path }));
  });

  test("over IBC, to a chain that the network file does not describe", () => {
    const own = toBech32("noble", bytes);
    const form = (
      <TransferForm assets={[]} to="Noble" there={undefined} prefix="noble" own={own} limits={[]}>
        {null}
      </TransferForm>
    );
    check(textOf(form, scene));
  });

  test("over Hyperlane", async () => {
    const route = await remoteRoute(marsChain(), withRoutes, 1);
    const evm = { wallets: [], chain: {}, account: `0${byte}`.repeat(20) } as unknown as Evm;
    check(textOf(<SendDesk route={route} evm={evm} />, scene));
  });
});
