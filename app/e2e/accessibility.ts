import AxeBuilder from "axe-core";
import type { Page } from "playwright-core";

/** Accessibility violations that axe finds. */
export async function violations(page: Page): Promise<string[]> {
  await page.evaluate(AxeBuilder.source);
  return page.evaluate(async () => {
    const found = await (window as unknown as { axe: typeof AxeBuilder }).axe.run();
    return found.violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(" ")}`);
  });
}
