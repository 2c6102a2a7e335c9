import { expect, onTestFinished, test, vi } from "vitest";
import { recover, reloadWhenUp } from "../../src/api/reload.ts";

test("the page reloads only once both the page and the accounts answer", async () => {
  const statuses: Record<string, number | undefined> = {};
  const reload = vi.fn();
  vi.useFakeTimers();
  vi.stubGlobal("location", { reload });
  vi.stubGlobal("fetch", async (path: string) => {
    if (statuses[path] === undefined) throw new TypeError("offline");
    return { status: statuses[path], text: async () => "" };
  });
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  void reloadWhenUp();
  for (const [page, accounts, reloads] of [
    [undefined, undefined, 0],
    [503, 200, 0],
    [200, 503, 0],
    [200, 200, 1],
  ]) {
    Object.assign(statuses, { "/": page, "/api/auth/site": accounts });
    await vi.advanceTimersByTimeAsync(10_000);
    expect(reload).toHaveBeenCalledTimes(reloads ?? 0);
  }
});

test.each([
  { load: "navigate", hasLeft: false, reloads: 1 },
  { load: "navigate", hasLeft: true, reloads: 0 },
  { load: "reload", hasLeft: false, reloads: 0 },
])(
  "a failed part reloads the page, but not in a loop or after the reader has left: %o",
  async ({ load, hasLeft, reloads }) => {
    const reload = vi.fn();
    vi.stubGlobal("location", { reload });
    vi.stubGlobal("fetch", async () => ({ status: 200, text: async () => "" }));
    vi.stubGlobal("performance", { now: () => 500, getEntriesByType: () => [{ type: load }] });
    const leaving = new AbortController();
    const recovery = recover(leaving.signal);
    if (hasLeft) leaving.abort();
    await recovery.finally(() => vi.unstubAllGlobals());
    expect(reload).toHaveBeenCalledTimes(reloads);
  },
);
