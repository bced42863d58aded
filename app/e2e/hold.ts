import type { Page } from "playwright-core";

/** Keeps the calls of a visitor's tabs that contain `text` from the node, until the returned function is called. */
export async function holdCalls(page: Page, rpc: string, text: string): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.context().route(`${rpc}/`, async (route) => {
    if (route.request().postData()?.includes(text)) await released;
    await route.continue();
  });
  return release;
}
