import { renderToStaticMarkup } from "preact-render-to-string";
import { afterEach, expect, test, vi } from "vitest";
import { InstallNotice } from "./install-notice";

afterEach(() => void vi.unstubAllGlobals());

test.each([
  [{ userAgent: "(iPhone; CPU iPhone OS 18_0 like Mac OS X)" }, false, true],
  [{ userAgent: "(Macintosh)", maxTouchPoints: 5 }, false, true],
  [{ userAgent: "(iPhone)", standalone: true }, false, false],
  [{ userAgent: "(iPhone)" }, true, false],
  [{ userAgent: "(Macintosh)", maxTouchPoints: 0 }, false, false],
  [{ userAgent: "(Linux; Android 10)", maxTouchPoints: 5 }, false, false],
])("%j, in its own window: %s, is told to install the app: %s", (device, matches, isTold) => {
  vi.stubGlobal("navigator", device).stubGlobal("matchMedia", () => ({ matches }));
  expect(renderToStaticMarkup(<InstallNotice>Then</InstallNotice>).includes("seven days")).toBe(isTold);
});
