// Stands in for a Solana node: LiteSVM, which is Solana's runtime, behind the JSON-RPC methods that our clients and
// Hyperlane's CLI call. Every transaction is final at once. Usage: node litesvm.ts PORT

import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import * as kit from "@solana/kit";
import { FailedTransactionMetadata, LiteSVM } from "litesvm";
import { LOOPBACK } from "./loopback.ts";

const BLOCK_MILLISECONDS = 400;
/** For how many blocks a blockhash is valid. */
const LIFETIME = 150;
const LAMPORTS_PER_SIGNATURE = 5_000;
const ErrorCode = { request: -32600, method: -32601, params: -32602, preflight: -32002 };

type Executed = {
  slot: bigint;
  meta: { err: unknown; logMessages: string[] };
  transaction: { message: { accountKeys: kit.Address[] } };
};

// LiteSVM's own check accepts only the latest blockhash.
const svm = new LiteSVM().withBlockhashCheck(false);
const [genesis, firstSlot] = [svm.latestBlockhash(), svm.getClock().slot];
const lastValidHeights = new Map<string, number>();
const history = new Map<string, Executed>();

const height = () => Math.floor(performance.now() / BLOCK_MILLISECONDS);
const slot = () => svm.getClock().slot;
const withContext = <T>(value: T) => ({ context: { slot: slot() }, value });
const base64 = (bytes: kit.ReadonlyUint8Array) => [kit.getBase64Decoder().decode(bytes), "base64"];
const refusal = (code: number, message: string, data?: unknown) =>
  Object.assign(new Error(message), { code, data });

/** Each transaction also ends its slot, because a new program runs only from the next one. */
function advanceClock(): void {
  const clock = svm.getClock();
  clock.slot = firstSlot + BigInt(height() + history.size);
  clock.unixTimestamp = BigInt(Math.floor(Date.now() / 1000));
  svm.setClock(clock);
}

function showAccount({ data, executable, lamports, programAddress }: kit.EncodedAccount) {
  return { data: base64(data), executable, lamports, owner: programAddress, space: data.length };
}

function accountAt(address: kit.Address) {
  const account = svm.getAccount(address);
  return account.exists ? showAccount(account) : null;
}

function decode(text: string): kit.Transaction {
  const transaction = kit.getTransactionDecoder().decode(Buffer.from(text, "base64"));
  kit.assertIsTransactionWithinSizeLimit(transaction);
  return transaction;
}

/** An error as a node writes it. LiteSVM reveals its name only in Rust's debug format. */
function errorOf(failed: FailedTransactionMetadata): unknown {
  const [, name, index, cause, code] = /err: (\w+)(?:\((\d+), (\w+)(?:\((\d+)\))?)?/.exec(`${failed}`) ?? [];
  return cause ? { InstructionError: [Number(index), code ? { Custom: Number(code) } : cause] } : name;
}

function simulate(transaction: kit.Transaction, wanted: kit.Address[] = []) {
  const result = svm.withSigverify(false).simulateTransaction(transaction);
  const failed = result instanceof FailedTransactionMetadata;
  const meta = result.meta();
  const after = failed || wanted.length === 0 ? [] : result.postAccounts();
  return {
    err: failed ? errorOf(result) : null,
    logs: meta.logs(),
    unitsConsumed: meta.computeUnitsConsumed(),
    accounts: wanted.map((one) => after.filter(({ address }) => address === one).map(showAccount)[0] ?? null),
    returnData: {
      programId: kit.getAddressDecoder().decode(meta.returnData().programId()),
      data: base64(meta.returnData().data()),
    },
  };
}

/** Unlike a node, this runs no preflight: a transaction that fails pays its fee, and its status has the error. */
function sendTransaction(text: string): string {
  const transaction = decode(text);
  const signature = kit.getSignatureFromTransaction(transaction);
  if (history.has(signature)) return signature;
  const message = kit.getCompiledTransactionMessageDecoder().decode(transaction.messageBytes);
  if (height() > (lastValidHeights.get(message.lifetimeToken) ?? -1))
    throw refusal(ErrorCode.preflight, "Blockhash not found", { err: "BlockhashNotFound" });
  const result = svm.withSigverify(true).sendTransaction(transaction);
  const meta =
    result instanceof FailedTransactionMetadata
      ? { err: errorOf(result), logMessages: result.meta().logs() }
      : { err: null, logMessages: result.logs() };
  history.set(signature, {
    slot: slot(),
    meta,
    transaction: { message: { accountKeys: message.staticAccounts } },
  });
  return signature;
}

function statusOf(signature: string) {
  const found = history.get(signature);
  return found ? { slot: found.slot, err: found.meta.err, confirmationStatus: "finalized" } : null;
}

const methods: Record<string, (...params: never[]) => unknown> = {
  getAccountInfo: (address: kit.Address) => withContext(accountAt(address)),
  getBalance: (address: kit.Address) => withContext(svm.getBalance(address) ?? 0),
  getBlockHeight: height,
  getEpochInfo: () => ({ absoluteSlot: slot(), blockHeight: height() }),
  getFeeForMessage: () => withContext(LAMPORTS_PER_SIGNATURE),
  getGenesisHash: () => genesis,
  getHealth: () => "ok",
  getLatestBlockhash() {
    svm.expireBlockhash();
    const [blockhash, lastValidBlockHeight] = [svm.latestBlockhash(), height() + LIFETIME];
    lastValidHeights.set(blockhash, lastValidBlockHeight);
    return withContext({ blockhash, lastValidBlockHeight });
  },
  getMinimumBalanceForRentExemption: (size: number) => svm.minimumBalanceForRentExemption(BigInt(size)),
  getMultipleAccounts: (addresses: kit.Address[]) => withContext(addresses.map(accountAt)),
  getProgramAccounts: (program: kit.Address) =>
    svm.getProgramAccounts(program).map((each) => ({ pubkey: each.address, account: showAccount(each) })),
  getRecentPrioritizationFees: () => [],
  getSignaturesForAddress: (address: kit.Address) =>
    [...history]
      .filter(([, { transaction }]) => transaction.message.accountKeys.includes(address))
      .map(([signature]) => ({ signature, ...statusOf(signature) }))
      .reverse(),
  getSignatureStatuses: (signatures: string[]) => withContext(signatures.map(statusOf)),
  getSlot: slot,
  getTransaction: (signature: string) => history.get(signature) ?? null,
  requestAirdrop(address: kit.Address, amount: number) {
    svm.expireBlockhash();
    const result = svm.airdrop(address, kit.lamports(BigInt(amount)));
    if (!result || result instanceof FailedTransactionMetadata)
      throw new Error(`The airdrop failed: ${result}`);
    return kit.getBase58Decoder().decode(result.signature());
  },
  sendTransaction,
  simulateTransaction: (text: string, options?: { accounts?: { addresses: kit.Address[] } }) =>
    withContext(simulate(decode(text), options?.accounts?.addresses)),
};

function answer(call: unknown) {
  const { id = null, method, params } = (call ?? {}) as { id?: unknown; method?: string; params?: never[] };
  try {
    if (method === undefined) throw refusal(ErrorCode.request, "Invalid request");
    if (!Object.hasOwn(methods, method)) throw refusal(ErrorCode.method, "Method not found");
    advanceClock();
    return { jsonrpc: "2.0", id, result: methods[method]?.(...(params ?? [])) };
  } catch (error) {
    const { code, message, data } = error as ReturnType<typeof refusal>;
    return { jsonrpc: "2.0", id, error: { code: code < 0 ? code : ErrorCode.params, message, data } };
  }
}

// A client on a busy machine would otherwise reuse a connection that has just been closed.
createServer({ keepAliveTimeout: 0 }, async (request, response) => {
  const body = await json(request).catch(() => undefined);
  const answers = Array.isArray(body) ? body.map(answer) : answer(body);
  response.setHeader("content-type", "application/json");
  response.end(JSON.stringify(answers, (_, value) => (typeof value === "bigint" ? Number(value) : value)));
}).listen(Number(process.argv[2]), LOOPBACK);
