import { expect, test, vi } from "vitest";

test.each([
  ["en-US", "$12.50; -$12.50; <$0.01; USDM counts as $1."],
  ["es-MX", "USD 12.50; -USD 12.50; <USD 0.01; USDM counts as USD 1."],
  ["es-ES", "12,50 US$; -12,50 US$; <0,01 US$; USDM counts as 1 US$."],
  ["zh-CN", "US$12.50; -US$12.50; <US$0.01; USDM counts as US$1."],
  ["he", "12.50 $; -12.50 $; <0.01 $; USDM counts as 1 $."],
])("%s has its own sign for US dollars, in figures and in texts", async (numberLocale, expected) => {
  vi.resetModules();
  vi.doMock("../i18n/language", () => ({ language: "en", numberLocale }));
  const { formatDollars, localizeDollars } = await import("./amount");
  const { t } = await import("../i18n");
  vi.doUnmock("../i18n/language");
  vi.resetModules();
  const figures = [12_500_000n, -12_500_000n, 1n].map((value) => formatDollars(value));
  expect([...figures, t("USDM counts as $1.")].join("; ").replace(/\s/g, " ")).toBe(expected);
  expect(localizeDollars(expected)).toBe(expected);
});
