// A Web Lock that can be taken from a frozen tab, which would keep it. A holder shows that it runs by answering.
// Plain HTTP has no Web Locks, so there the answers alone tell whether a holder is left.

export type Release = () => void;

/** How long a holder has to answer, in milliseconds. */
const ANSWER_WITHIN = 1_000;
/** A holder loses the lock after so many questions without an answer. Without Web Locks, each reload waits that long. */
const patience = () => (navigator.locks ? 10 : 3);

/** Takes the lock, unless a tab that runs has it. Without Web Locks it always succeeds. */
export async function takeLock(name: string): Promise<Release | undefined> {
  for (let silences = 0; ; silences++) {
    const release = await request(name, silences >= patience());
    if (release || (await isAnswered(name))) return release;
  }
}

/** Waits until the holder is gone or frozen, and takes the lock. It does not queue, since this tab may freeze too. */
export async function inheritLock(name: string, isWanted: () => boolean): Promise<Release | undefined> {
  for (let silences = 0; isWanted(); ) {
    const steal = silences >= patience();
    const release = navigator.locks || steal ? await request(name, steal) : undefined;
    if (release) return release;
    // If this tab is hidden, the whole browser may be asleep.
    silences = (await isAnswered(name)) || document.hidden ? 0 : silences + 1;
  }
  return undefined;
}

function request(name: string, steal: boolean): Promise<Release | undefined> {
  return new Promise((resolve) => {
    const hold = () =>
      new Promise<void>((release) => {
        const channel = new BroadcastChannel(name);
        channel.onmessage = ({ data }) => data === "?" && channel.postMessage("!");
        resolve(() => {
          channel.close();
          release();
        });
      });
    if (!navigator.locks) return void hold();
    navigator.locks
      .request(name, steal ? { steal } : { ifAvailable: true }, (lock) =>
        lock ? hold() : resolve(undefined),
      )
      // A browser that blocks storage refuses all locks. The loss of a stolen one needs no handling.
      .catch((error: Error) => (error.name === "AbortError" ? undefined : hold()));
  });
}

async function isAnswered(name: string): Promise<boolean> {
  const channel = new BroadcastChannel(name);
  let answered = false;
  channel.onmessage = ({ data }) => {
    answered ||= data === "!";
  };
  channel.postMessage("?");
  await new Promise((resolve) => setTimeout(resolve, ANSWER_WITHIN));
  channel.close();
  return answered;
}
