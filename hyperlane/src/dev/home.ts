import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Failure } from "../errors.ts";

/** Marks a folder as ours. It holds a process ID while the chains run. */
const MARKER = "mars-hyperlane.pid";

/** Takes an empty folder, or deletes the chains of an earlier start. Returns a function that releases it. */
export async function claimHome(home: string): Promise<() => Promise<void>> {
  await mkdir(home, { recursive: true });
  const [entries, marker] = [await readdir(home), join(home, MARKER)];
  if (entries.includes(MARKER)) {
    const pid = Number(await readFile(marker, "utf8"));
    if (isRunning(pid))
      throw new Failure("input", `Process ${pid} is using ${home}. Stop it, or pass another --home.`);
  } else if (entries.length > 0) {
    throw new Failure("input", `${home} holds other files. Pass an empty folder as --home.`);
  }
  await writeFile(marker, String(process.pid));
  for (const name of ["mars", "registries", "checkpoints", "hold"]) {
    await rm(join(home, name), { recursive: true, force: true });
  }
  return () => writeFile(marker, "");
}

function isRunning(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 0);
  } catch {
    return false;
  }
}
