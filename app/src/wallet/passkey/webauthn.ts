// Gets a secret from a passkey through WebAuthn's PRF extension. No server checks the passkey's own signatures.

import { fromHex, toHex } from "mars-sdk/wire";
import { PasskeyError } from "./error";

// Never change these two. An authenticator gives another secret for another input, or without user verification.
const extensions = { prf: { eval: { first: new TextEncoder().encode("mars-wallet-1") } } };
const userVerification = "required";

const SECRET_BYTES = 32;
/** ES256, EdDSA and RS256: every authenticator has one of them. */
const ALGORITHMS = [-7, -8, -257];

/** One use of a passkey. `tag` tells it from the user's other passkeys, in the app and in the device's list. */
export type Use = { id: string; tag: string; secret: Uint8Array };

const random = (): Uint8Array<ArrayBuffer> => crypto.getRandomValues(new Uint8Array(32));
const tagOf = (user: Uint8Array): string => toHex(user.slice(0, 3)).toUpperCase();
const idOf = ({ rawId }: PublicKeyCredential): string => toHex(new Uint8Array(rawId));

/** What rules passkeys out on this page, as far as the browser tells without a prompt. */
export function obstacle(): PasskeyError | undefined {
  const isIpAddress = /^[\d.]+$|^\[/.test(location.hostname);
  if (isIpAddress || !isSecureContext) return new PasskeyError("host");
  return "PublicKeyCredential" in globalThis ? undefined : new PasskeyError("unsupported");
}

async function answerTo(request: Promise<Credential | null>): Promise<PublicKeyCredential> {
  const credential = await request.catch((error: Error) => {
    if (["NotAllowedError", "AbortError"].includes(error.name)) return null;
    if (["NotSupportedError", "ConstraintError"].includes(error.name)) throw new PasskeyError("unsupported");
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
  );
  const secret = secretOf(credential);
  if (secret === undefined) throw new PasskeyError("unsupported");
  const { userHandle } = credential.response as AuthenticatorAssertionResponse;
  return { id: idOf(credential), tag: tagOf(new Uint8Array(userHandle ?? credential.rawId)), secret };
}

export async function createPasskey(): Promise<Use> {
  // A new passkey replaces one with the same user id, or in some password managers one with the same name.
  const user = random();
  const tag = tagOf(user);
  const name = `Mars ${tag}`;
  const credential = await answerTo(
    navigator.credentials.create({
      publicKey: {
        challenge: random(),
        rp: { name: "Mars" },
        user: { id: user, name, displayName: name },
        pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: "public-key", alg })),
        authenticatorSelection: { residentKey: "required", requireResidentKey: true, userVerification },
        extensions,
      },
    }),
  );
  if (credential.getClientExtensionResults().prf?.enabled === false) throw new PasskeyError("unsupported");
  const id = idOf(credential);
  // Some authenticators give no secret while they create a passkey.
  return { id, tag, secret: secretOf(credential) ?? (await askPasskey(id)).secret };
}
