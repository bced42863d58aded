// Gets a secret from a passkey through WebAuthn's PRF extension. No server checks the passkey's own signatures.

import { fromHex, toHex } from "mars-sdk/wire";
import { type Draft, draftOf, dropDraftWith, type Kind, saveDraft } from "./draft";
import { PasskeyError } from "./error";

// Never change these two. An authenticator gives another secret for another input, or without user verification.
const extensions = { prf: { eval: { first: new TextEncoder().encode("mars-wallet-1") } } };
const userVerification = "required";

const SECRET_BYTES = 32;
/** ES256, EdDSA and RS256: every authenticator has one of them. */
const ALGORITHMS = [-7, -8, -257];

/** One use of a passkey. `user` is its user handle, in hex, which some authenticators leave out. */
export type Use = { id: string; user: string | undefined; secret: Uint8Array };

export const tagOf = (user: string): string => user.slice(0, 6).toUpperCase();
/** What the device's list calls the passkey. */
export const nameOf = (user: string): string => `Mars ${tagOf(user)}`;

const random = (): Uint8Array<ArrayBuffer> => crypto.getRandomValues(new Uint8Array(32));
const idOf = ({ rawId }: PublicKeyCredential): string => toHex(new Uint8Array(rawId));

/** What rules passkeys out on this page, as far as the browser tells without a prompt. */
export function obstacle(): PasskeyError | undefined {
  const isIpAddress = /^[\d.]+$|^\[/.test(location.hostname);
  if (isIpAddress || !isSecureContext) return new PasskeyError("host");
  return "PublicKeyCredential" in globalThis ? undefined : new PasskeyError("unsupported");
}

function unsupported(id: string | undefined): never {
  dropDraftWith(id);
  throw new PasskeyError("unsupported");
}

async function answerTo(request: Promise<Credential | null>, id?: string): Promise<PublicKeyCredential> {
  const credential = await request.catch((error: Error) => {
    if (["NotAllowedError", "AbortError"].includes(error.name)) return null;
    if (["NotSupportedError", "ConstraintError"].includes(error.name)) unsupported(id);
    throw error.name === "SecurityError" ? new PasskeyError("host") : error;
  });
  if (credential === null) throw new PasskeyError("unused");
  return credential as PublicKeyCredential;
}

function secretOf(credential: PublicKeyCredential): Uint8Array | undefined {
  const output = credential.getClientExtensionResults().prf?.results?.first;
  const secret = new Uint8Array(output as ArrayBuffer);
  // Anybody could spend from the account of a faulty authenticator that answers with zeros.
  return secret.length === SECRET_BYTES && secret.some(Boolean) ? secret : undefined;
}

/** Asks for the passkey with this id, or lets the user choose one of this site. */
export async function askPasskey(id?: string): Promise<Use> {
  const allowCredentials: PublicKeyCredentialDescriptor[] =
    id === undefined ? [] : [{ type: "public-key", id: new Uint8Array(fromHex(id)) }];
  const credential = await answerTo(
    navigator.credentials.get({
      publicKey: { challenge: random(), allowCredentials, userVerification, extensions },
    }),
    id,
  );
  const secret = secretOf(credential) ?? unsupported(idOf(credential));
  const { userHandle } = credential.response as AuthenticatorAssertionResponse;
  return {
    id: idOf(credential),
    user: toHex(new Uint8Array(userHandle ?? new ArrayBuffer(0))) || undefined,
    secret,
  };
}

export const resumePasskey = async ({ id, user }: Draft): Promise<Use & Draft> => ({
  ...(await askPasskey(id)),
  user,
});

/** The first use of the passkey for a new wallet. */
export function beginWallet(): Promise<Use> {
  const draft = draftOf("derived");
  return draft ? resumePasskey(draft) : createPasskey("derived", toHex(random()));
}

/** `user` must begin randomly: a new passkey replaces one with the same handle, or in some managers the same name. */
export async function createPasskey(kind: Kind, user: string): Promise<Use & Draft> {
  const name = nameOf(user);
  const credential = await answerTo(
    navigator.credentials.create({
      publicKey: {
        challenge: random(),
        rp: { name: "Mars" },
        user: { id: new Uint8Array(fromHex(user)), name, displayName: name },
        pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: "public-key", alg })),
        authenticatorSelection: { residentKey: "required", requireResidentKey: true, userVerification },
        extensions,
      },
    }),
  );
  if (credential.getClientExtensionResults().prf?.enabled === false) throw new PasskeyError("unsupported");
  const draft = { id: idOf(credential), user };
  saveDraft(kind, draft);
  const secret = secretOf(credential);
  // Some authenticators give no secret while they create a passkey.
  return secret ? { ...draft, secret } : resumePasskey(draft);
}
