// Fetches checkpoints. A validator can announce any text as a location, so errors never quote one.

import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { isAbsolute, join } from "node:path";
import { pathToFileURL } from "node:url";
import { Failure } from "./errors.ts";

export type StorageOptions = {
  /** Whether to read `file://` locations, which name folders on this machine. */
  allowFiles?: boolean;
  /** Time for one download, in milliseconds. Default: 10,000. */
  timeout?: number;
  fetch?: typeof fetch;
};

/** A checkpoint file has under 1,000 bytes. */
const MAX_BYTES = 16_384;

const BUCKET = /[a-z\d][a-z\d._-]{1,220}[a-z\d]/.source;
const REGION = /[a-z]{2}(?:-[a-z]{3,12}){1,2}-\d/.source;
const FOLDER = /(?:\/\w[\w.-]*)*/.source;
const S3 = new RegExp(`^s3://(${BUCKET})/(${REGION})(${FOLDER})/?$`);
const GOOGLE = new RegExp(`^gs://(${BUCKET}${FOLDER})/gcsAnnouncementKey$`);

/** Where a location keeps a checkpoint. The bucket goes into the path, so that it cannot choose the host. */
export function checkpointUrl(location: string, index: number): URL {
  const name = `checkpoint_${index}_with_id.json`;
  const [, bucket, region, folder] = S3.exec(location) ?? [];
  if (bucket) return new URL(`https://s3.${region}.amazonaws.com/${bucket}${folder}/${name}`);
  const [, path] = GOOGLE.exec(location) ?? [];
  if (path) return new URL(`https://storage.googleapis.com/${path}/${name}`);
  const [, local] = /^file:\/\/(\P{C}+)$/u.exec(location) ?? [];
  if (local && isAbsolute(local)) return pathToFileURL(join(local, `${index}_with_id.json`));
  throw new Failure("bad_location", "its location is not a valid s3://, gs:// or file:// address");
}

export async function readCheckpoint(
  location: string,
  index: number,
  options: StorageOptions,
): Promise<string> {
  const url = checkpointUrl(location, index);
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of await (url.protocol === "file:" ? open : download)(url, options)) {
    size += chunk.length;
    if (size > MAX_BYTES) throw new Failure("bad_checkpoint", `its checkpoint exceeds ${MAX_BYTES} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

async function open(url: URL, { allowFiles }: StorageOptions): Promise<AsyncIterable<Uint8Array>> {
  if (!allowFiles)
    throw new Failure("bad_location", "its location is a local folder, which needs --allow-files");
  // A pipe or a device could block forever.
  const found = await stat(url).catch(() => undefined);
  if (!found?.isFile()) throw new Failure("not_found", "it has not published this checkpoint");
  return createReadStream(url);
}

async function download(url: URL, options: StorageOptions): Promise<AsyncIterable<Uint8Array>> {
  const signal = AbortSignal.timeout(options.timeout ?? 10_000);
  const { status, body } = await (options.fetch ?? fetch)(url, { redirect: "manual", signal });
  if (status === 200 && body) return body;
  await body?.cancel();
  throw new Failure("not_found", `its storage answered with HTTP status ${status}`);
}
