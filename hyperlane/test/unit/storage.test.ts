import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { checkpointUrl, readCheckpoint } from "../../src/storage.ts";
import { serve, temporaryFolder } from "./fixtures.ts";

it("finds a checkpoint in each kind of storage", () => {
  for (const [location, folder] of Object.entries({
    "s3://sig.nat-ures/us-east-1": "s3.us-east-1.amazonaws.com/sig.nat-ures",
    "s3://bucket/us-gov-west-1/a/b_c/": "s3.us-gov-west-1.amazonaws.com/bucket/a/b_c",
    "gs://bucket/gcsAnnouncementKey": "storage.googleapis.com/bucket",
    "gs://bucket/mars/gcsAnnouncementKey": "storage.googleapis.com/bucket/mars",
  })) {
    assert.equal(checkpointUrl(location, 7).href, `https://${folder}/checkpoint_7_with_id.json`);
  }
  assert.equal(checkpointUrl("file:///a b", 7).href, "file:///a%20b/7_with_id.json");
});

it("rejects a location that could choose the host, the query or a parent folder", () => {
  for (const location of [
    "",
    "https://host.invalid",
    "s3://bucket",
    "s3://bucket/host.invalid#",
    "s3://bucket/us-east-1.elb",
    "s3://user@host.invalid/us-east-1",
    "s3://bucket/us-east-1/../other",
    "s3://bucket/us-east-1/%2e%2e",
    "s3://bucket/us-east-1/a?b",
    "s3://bucket/us-east-1\n",
    "gs://bucket",
    "gs://bucket/../gcsAnnouncementKey",
    "file://relative",
    "file:///a\u001b[2J",
  ]) {
    assert.throws(() => checkpointUrl(location, 0), { code: "bad_location" }, location);
  }
});

it("follows no redirect, and limits a download's size and time", async (test) => {
  const { url } = await serve(test, ({ url }, response) => {
    if (url === "/good") response.end("text");
    else if (url === "/moved") response.writeHead(302, { location: "/good" }).end();
    // Neither of these ever ends.
    else response.write(url === "/large" ? "x".repeat(16_385) : "x");
  });
  const read = (path: string, timeout = 600_000) =>
    readCheckpoint("s3://bucket/us-east-1", 0, { timeout, fetch: (_, init) => fetch(url + path, init) });
  assert.equal(await read("/good"), "text");
  await assert.rejects(read("/moved"), /HTTP status 302/);
  await assert.rejects(read("/large"), /exceeds 16384 bytes/);
  await assert.rejects(read("/slow", 200), { name: "TimeoutError" });
});

it("reads only small regular files, and only when allowed", async (test) => {
  const folder = await temporaryFolder(test);
  await writeFile(join(folder, "0_with_id.json"), "text");
  await writeFile(join(folder, "1_with_id.json"), "x".repeat(16_385));
  execFileSync("mkfifo", [join(folder, "2_with_id.json")]);
  const read = (index: number) => readCheckpoint(`file://${folder}`, index, { allowFiles: true });
  await assert.rejects(readCheckpoint(`file://${folder}`, 0, {}), /needs --allow-files/);
  assert.equal(await read(0), "text");
  await assert.rejects(read(1), /exceeds 16384 bytes/);
  await assert.rejects(read(2), /has not published/);
});
