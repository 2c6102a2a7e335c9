import type { Answer } from "@quorumbook/client";
import { expect, test } from "vitest";
import { PickOutbox, type Tap } from "../../src/stores/pick-outbox.ts";

const INDEX = 7;
const tap = (key: string, fixtureId: number): Tap => ({
  key,
  fixtureId,
  match: "A – B",
  pick: { winner: 1 },
});

/** A browser whose requests get these statuses, and then succeed. */
function browserWith(...statuses: number[]) {
  const browser = {
    stored: [] as readonly Tap[],
    sent: [] as string[],
    isSignedIn: true,
    open: (): PickOutbox =>
      new PickOutbox({
        storage: { load: () => browser.stored, save: (taps) => void (browser.stored = taps) },
        send({ key }) {
          browser.sent.push(key);
          const status = statuses.shift();
          return Promise.resolve<Answer<unknown>>(
            status === undefined
              ? { ok: true, value: {}, index: INDEX }
              : { ok: false, problem: { status, code: "some_code", detail: "", facts: {} } },
          );
        },
        exclusively: (work) => work(),
        pause: () => Promise.resolve(),
        isSignedIn: () => browser.isSignedIn,
      }),
  };
  return browser;
}

test.each([0, 401, 429, 503])(
  "a tap that gets status %i is sent again, before later taps",
  async (status) => {
    const browser = browserWith(status);
    const outbox = browser.open();
    await Promise.all([outbox.add(tap("a", 1)), outbox.add(tap("b", 2))]);
    expect(browser).toMatchObject({ sent: ["a", "a", "b"], stored: [] });
  },
);

test("the last tap on a match wins, and is shown until an answer has it", async () => {
  const browser = browserWith();
  const outbox = browser.open();
  await Promise.all(["a", "b", "c"].map((key) => outbox.add(tap(key, 1))));
  expect(browser.sent).toEqual(["a", "c"]);
  expect(outbox.since(INDEX - 1)).toMatchObject([{ key: "c" }]);
  expect(outbox.since(INDEX)).toEqual([]);
});

test("a refused tap holds up no other, is not shown as a pick, and is kept until it is dismissed", async () => {
  const browser = browserWith(409);
  const outbox = browser.open();
  await Promise.all([outbox.add(tap("a", 1)), outbox.add(tap("b", 2))]);
  expect(outbox.since(0)).toMatchObject([{ key: "b" }]);
  expect(browser.stored).toMatchObject([{ key: "a", refusal: { status: 409 } }]);
  outbox.dismiss("a");
  expect(browser.stored).toEqual([]);
});

test("a tap is never sent in another member's session, and the member's next visit sends it", async () => {
  const browser = browserWith(0);
  const sending = browser.open().add(tap("a", 1));
  browser.isSignedIn = false;
  await sending;
  expect(browser.sent).toEqual(["a"]);
  browser.isSignedIn = true;
  await browser.open().resume();
  expect(browser).toMatchObject({ sent: ["a", "a"], stored: [] });
});
