import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { writeSearch } from "./write-search";

const replaceState = vi.fn();

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("location", { pathname: "/send", search: "?pay=20USDM&to=mars1old&memo=rent" });
  vi.stubGlobal("history", { state: null, replaceState });
  replaceState.mockImplementation(() => {
    throw new DOMException("Too many changes", "SecurityError");
  });
  writeSearch({ to: "mars1new", memo: "" }, { typedMemo: "" });
  writeSearch({ pay: "USDM" });
  replaceState.mockReset();
});
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

test("changes that the browser refuses are made later, together", () => {
  vi.runAllTimers();
  expect(replaceState.mock.calls).toEqual([[{ typedMemo: "" }, "", "/send?pay=USDM&to=mars1new"]]);
});

test("they do not reach the next page", () => {
  location.pathname = "/mint";
  vi.runAllTimers();
  expect(replaceState).not.toHaveBeenCalled();
});
