// The page's writes against a book that remembers keys, over a network that the test controls.
import type { Answer } from "@quorumbook/client";
import { describe, expect, test } from "vitest";
import { askBook, type Fate } from "../../src/writes/ask-book.ts";
import { WriteLog } from "../../src/writes/write-log.ts";
import { IN_NOTICE, isWrite, KEY_LASTS_MS, type Write, type WriteRequest } from "../../src/writes/write.ts";
import { Writes } from "../../src/writes/writes.ts";

const refusal = (code: string, more = {}) =>
  ({ ok: false, problem: { code, status: 409, detail: "", facts: {}, ...more } }) as const;
const LOST = refusal("network_failed");
const WITHDRAWAL = { method: "POST", path: "/api/withdrawals", body: { amount: 4_000 } };
const BET = { method: "POST", path: "/api/bets", body: { stake: 100 } };
const PASSWORD = { method: "PUT", path: "/api/auth/password", body: { newPassword: "a fine secret" } };
const PICK = { method: "POST", path: "/api/fixtures/1/pick", body: { winner: 1 }, basis: [""] };

function newWorld() {
  const world = {
    network: "up" as "up" | "loses requests" | "loses responses",
    userId: "ann" as string | null,
    bookId: "first",
    now: 0,
    stored: "[]",
    refuses: undefined as Answer<unknown> | undefined,
    hasLookUp: true,
    newerPick: false,
    attempts: [] as (string | undefined)[],
    /** What the book has carried out. */
    done: [] as (string | undefined)[],
    /** The keys that the book has closed. */
    closed: [] as string[],
    /** What the book says of a write that it has not carried out. */
    fate: undefined as Fate["status"] | undefined,
  };
  let pauses: (() => void)[] = [];
  let keys = 0;
  const load = (): Writes => {
    pauses = [];
    const storage = {
      load: () => JSON.parse(world.stored) as Write[],
      save: (all: readonly Write[]) => void (world.stored = JSON.stringify(all)),
    };
    return new Writes(new WriteLog(storage), {
      userId: () => world.userId,
      bookId: () => world.bookId,
      async attempt({ key }) {
        world.attempts.push(key);
        if (world.network === "loses requests") return LOST;
        if (!world.refuses && (key === undefined || !world.done.includes(key))) world.done.push(key);
        return world.network === "up" ? (world.refuses ?? { ok: true, value: key, index: 1 }) : LOST;
      },
      async giveUp({ key, bookId }) {
        if (world.network !== "up" || !world.hasLookUp) return undefined;
        if (world.done.includes(key)) return { status: "accepted", index: 1 };
        if (world.fate || bookId !== world.bookId) return { status: world.fate ?? "unknown", index: 1 };
        world.closed.push(key);
        return { status: "rejected", code: "given_up", index: 1 };
      },
      checkBasis: async () => (world.newerPick ? refusal("pick_replaced") : null),
      wait: () => new Promise((resolve) => void pauses.push(resolve)),
      newKey: () => `key-${++keys}`,
      now: () => world.now,
      random: () => 0.5,
    });
  };
  /** Lets so much time pass, and ends the pauses. */
  const pass = async (milliseconds = 0): Promise<void> => {
    await new Promise(setImmediate);
    world.now += milliseconds;
    for (const end of pauses.splice(0)) end();
    await new Promise(setImmediate);
  };
  const states = () => (JSON.parse(world.stored) as Write[]).map(({ state }) => state);
  /** A write that has got no response until its deadline. */
  const inDoubt = async (network: typeof world.network, request: WriteRequest = WITHDRAWAL) => {
    const writes = load();
    world.network = network;
    const { key, answer } = writes.send(request);
    await pass(21_000);
    expect(await answer).toEqual({ ok: false, problem: IN_NOTICE });
    world.network = "up";
    return { writes, key };
  };
  return { world, load, pass, states, inDoubt };
}

describe.each([
  WITHDRAWAL,
  PICK,
  BET,
  { method: "POST", path: "/api/bets/1/cash-out", body: { price: 90 } },
  { method: "PUT", path: "/api/limits", body: {} },
  { method: "POST", path: "/api/admin/users/7/credit", body: { amount: 1 } },
])("$method $path", (request) => {
  describe.each(["loses requests", "loses responses"] as const)("on a network that %s", (network) => {
    const begin = async () => {
      const made = newWorld();
      const writes = made.load();
      made.world.network = network;
      const sent = writes.send(request);
      await made.pass(100);
      expect(made.states()).toEqual(["retrying"]);
      made.world.network = "up";
      return { ...made, ...sent, writes };
    };

    test("is retried under one key, and its form gets the answer", async () => {
      const { world, pass, states, key, answer } = await begin();
      await pass(100);
      expect([(await answer).ok, world.done, states()]).toEqual([true, [key], []]);
    });

    test("goes on after a reload, and leaves a notice", async () => {
      const { world, load, pass, states, key } = await begin();
      load().resume();
      await pass();
      expect([world.done, states()]).toEqual([[key], ["done"]]);
    });

    test.each(["a stop", "a sign-out", "two hours"])("is given up after %s", async (end) => {
      const { world, load, pass, states, writes, key } = await begin();
      const attempts = world.attempts.length;
      if (end === "a stop") writes.stop();
      if (end === "a sign-out") world.userId = null;
      await pass(end === "two hours" ? 7_200_000 : 100);
      world.userId = "ann";
      const reloaded = load();
      reloaded.resume();
      await reloaded.lookUp();
      await pass(100);
      expect(world.attempts).toHaveLength(attempts);
      expect([world.done, states()]).toEqual(
        network === "loses responses" ? [[key], ["done"]] : [[], ["refused"]],
      );
    });
  });
});

test("no write is given up while the page still tries, and each is given up once", async () => {
  const { world, load, pass, states } = newWorld();
  const writes = load();
  world.network = "loses requests";
  const { key } = writes.send(BET);
  await pass();
  world.network = "up";
  expect([await writes.lookUp(), world.closed]).toEqual([false, []]);
  writes.stop();
  expect([await writes.lookUp(), await writes.lookUp(), world.closed]).toEqual([true, true, [key]]);
  expect(states()).toEqual(["refused"]);
});

test("a write that the book has forgotten is asked about no more, and sending it again has the same key", async () => {
  const { world, pass, states, inDoubt } = newWorld();
  const { writes, key } = await inDoubt("loses requests");
  world.fate = "unknown";
  expect([await writes.lookUp(), states()]).toEqual([true, ["unknown"]]);
  writes.resend(key);
  await pass();
  expect([world.done, states()]).toEqual([[key], ["done"]]);
});

test.each([
  ["waiting", "done"],
  ["filed", "done"],
  ["filed", "refused"],
] as const)(
  "a write that is %s is followed until it is %s, also after its notice was closed",
  async (fate, end) => {
    const { world, states, inDoubt } = newWorld();
    const { writes, key } = await inDoubt("loses requests");
    world.fate = fate;
    expect([await writes.lookUp(), states()]).toEqual([false, [fate]]);
    writes.dismiss(key);
    Object.assign(world, { fate: undefined, done: end === "done" ? [key] : [] });
    await writes.lookUp();
    expect(writes.log.find(key)).toMatchObject({ state: end, isHidden: false });
  },
);

test("an approval is like no other write", async () => {
  const { world, inDoubt } = newWorld();
  const approval = { ...WITHDRAWAL, approval: "a secret" };
  const { writes } = await inDoubt("loses responses", approval);
  expect(world.stored).not.toContain("secret");
  expect((await writes.send(approval).answer).ok).toBe(true);
});

test("an ended session marks only the write that was under way, until its user is back", async () => {
  const { world, pass, inDoubt } = newWorld();
  const { writes } = await inDoubt("loses requests");
  await writes.lookUp();
  world.network = "loses requests";
  const { key } = writes.send(BET);
  await pass();
  const marked = () => writes.log.read().flatMap((write) => (write.wasInterrupted ? write.key : []));
  writes.interrupt();
  expect(marked()).toEqual([key]);
  writes.resume();
  expect(marked()).toEqual([]);
});

test("a refusal is stored without its advice for programs", async () => {
  const { world, load } = newWorld();
  const advice = "Close it first: POST /api/games/1/close.";
  world.refuses = refusal("wrong_status", { detail: `The game is open. ${advice}`, facts: { advice } });
  const writes = load();
  const { key, answer } = writes.send(WITHDRAWAL);
  writes.leave();
  await answer;
  expect(writes.log.find(key)?.problem?.detail).toBe("The game is open.");
});

test.each([
  ["accepted", 0, "accepted"],
  ["unknown", 0, undefined],
  ["unknown", KEY_LASTS_MS, "unknown"],
])("a book that closes no keys is read instead: %s after %i ms is %s", async (status, now, fate) => {
  const call = async (route: string) =>
    route.startsWith("GET") ? { ok: true, value: { status }, index: 1 } : refusal("book_version");
  const write = { ...BET, key: "key-1", sentAt: 0 } as Write;
  expect((await askBook({ call } as never, write, now))?.status).toBe(fate);
});

test("a book that cannot be asked decides nothing", async () => {
  const { world, states, inDoubt } = newWorld();
  const { writes } = await inDoubt("loses responses");
  world.hasLookUp = false;
  expect([await writes.lookUp(), states()]).toEqual([false, ["unknown"]]);
  world.hasLookUp = true;
  expect([await writes.lookUp(), states()]).toEqual([true, ["done"]]);
});

test.each([
  ["its key may have expired", { now: KEY_LASTS_MS }],
  ["the clock has gone back", { now: -1 }],
  ["the book was replaced", { bookId: "second" }],
  ["another user has signed in", { userId: "bob" }],
])("a write is not sent again once %s", async (_, change) => {
  const { world, pass, inDoubt } = newWorld();
  const { writes, key } = await inDoubt("loses requests");
  Object.assign(world, change);
  writes.resend(key);
  await pass();
  expect(world.done).toEqual([]);
});

test.each([
  [false, 1],
  [true, 2],
])(
  "a like write waits for its user, also after the notice was closed (second: %s)",
  async (isSecond, count) => {
    const { world, load, pass, inDoubt } = newWorld();
    const { key } = await inDoubt("loses responses");
    const writes = load();
    writes.dismiss(key);
    const { answer } = writes.send({ ...WITHDRAWAL, body: { amount: 4_001 } });
    await pass();
    expect([world.done.length, writes.questions.value.length]).toEqual([1, 1]);
    writes.questions.value[0]?.answer(isSecond);
    expect([(await answer).ok, world.done.length]).toEqual([isSecond, count]);
  },
);

test("a second write is not asked about once its user has seen the first one's outcome", async () => {
  const { world, inDoubt } = newWorld();
  const { writes, key } = await inDoubt("loses responses");
  await writes.lookUp();
  writes.dismiss(key);
  await writes.send(WITHDRAWAL).answer;
  expect(world.done).toHaveLength(2);
});

test("a password is sent once, and never stored", async () => {
  const { world, pass, states, inDoubt } = newWorld();
  const { writes, key } = await inDoubt("loses responses", PASSWORD);
  writes.resend(key);
  await pass();
  expect([world.attempts, states()]).toEqual([[undefined], ["unknown"]]);
  expect(world.stored).not.toContain("secret");
});

test("a request that waits for a second admin is filed, and its approval is not stored", async () => {
  const { world, load, states } = newWorld();
  const writes = load();
  world.refuses = refusal("second_person_required", { facts: { approval: "a secret" } });
  const { answer } = writes.send(WITHDRAWAL);
  writes.leave();
  await answer;
  expect(states()).toEqual(["filed"]);
  expect(world.stored).not.toContain("secret");
});

test.each([
  ["loses responses", "forbidden", "done"],
  ["loses requests", "forbidden", "refused"],
  ["loses responses", "unauthenticated", "unknown"],
] as const)("on a network that %s, a node's %s for the retry ends as %s", async (network, code, state) => {
  const { world, load, pass, states } = newWorld();
  world.network = network;
  load().send(WITHDRAWAL);
  await pass();
  Object.assign(world, { network: "up", refuses: refusal(code) });
  await pass();
  expect(states()).toEqual([state]);
});

test.each([
  ["loses responses", "idempotency_conflict", "done", 0],
  ["loses requests", "frozen", "refused", 1],
  ["loses requests", "insufficient_balance", "refused", 0],
] as const)(
  "on a network that %s, the book's %s for the retry ends as %s",
  async (network, code, state, closed) => {
    const { world, load, pass, states } = newWorld();
    world.network = network;
    load().send(WITHDRAWAL);
    await pass();
    Object.assign(world, { network: "up", refuses: refusal(code, { commandIndex: 7 }) });
    await pass();
    expect([states(), world.closed.length]).toEqual([[state], closed]);
  },
);

test("a write that the release of a freeze will carry out waits, and its form gets no refusal", async () => {
  const { world, load, states } = newWorld();
  Object.assign(world, {
    refuses: refusal("set_aside", { commandIndex: 7, facts: { isKept: true } }),
    fate: "waiting",
  });
  const { answer } = load().send({ method: "PUT", path: "/api/limits", body: {} });
  expect(await answer).toEqual({ ok: false, problem: IN_NOTICE });
  await new Promise(setImmediate);
  expect(states()).toEqual(["waiting"]);
});

test("a write that was already done ends in a notice, and its form gets no refusal", async () => {
  const { world, load, states } = newWorld();
  world.refuses = refusal("already_done");
  expect(await load().send(WITHDRAWAL).answer).toEqual({ ok: false, problem: IN_NOTICE });
  expect(states()).toEqual(["done"]);
});

test("a cluster without a leader refuses in the end, because nothing has happened", async () => {
  const { world, load, pass } = newWorld();
  world.refuses = refusal("no_leader");
  const { answer } = load().send(WITHDRAWAL);
  await pass(21_000);
  expect(await answer).toEqual(world.refuses);
});

test("no write follows a Cancel that came while the form was reading", async () => {
  const { world, load, states } = newWorld();
  const [writes, scope] = [load(), { title: "Self-exclusion", close: () => undefined }];
  const leave = writes.enter(scope);
  const sent = writes.during(() => Promise.resolve().then(() => writes.send(WITHDRAWAL).answer));
  writes.cancel(scope);
  leave();
  expect([(await sent).ok, world.attempts, states()]).toEqual([false, [], ["refused"]]);
});

test("a late pick does not replace a newer one", async () => {
  const { world, load, pass, states } = newWorld();
  world.network = "loses requests";
  load().send(PICK);
  await pass();
  Object.assign(world, { network: "up", newerPick: true });
  await pass(5_000);
  expect([world.done, states()]).toEqual([[], ["refused"]]);
});

test("picks go out in order, and a new one replaces the unsent one of its match", async () => {
  const { world, load, pass } = newWorld();
  const writes = load();
  world.network = "loses requests";
  const keys = [PICK, { ...PICK, path: "/api/fixtures/2/pick" }, PICK].map((pick) => writes.send(pick).key);
  await pass();
  world.network = "up";
  await pass();
  expect(world.done).toEqual(keys.slice(1));
});

test("an earlier state cannot be sent over a later one", async () => {
  const { inDoubt } = newWorld();
  const score = { method: "PUT", path: "/api/fixtures/1/live", body: {} };
  const { writes, key } = await inDoubt("loses requests", score);
  const { answer } = writes.send(score);
  writes.questions.value[0]?.answer(true);
  await answer;
  expect(writes.canResend(writes.log.find(key)!)).toBe(false);
});

test("a notice that is all the user still sees of a write tells of its success too", async () => {
  const { world, load, pass, states } = newWorld();
  const writes = load();
  world.network = "loses requests";
  const { answer } = writes.send(BET);
  await pass();
  writes.leave();
  world.network = "up";
  await pass();
  expect([(await answer).ok, states()]).toEqual([true, ["done"]]);
});

test("a bet leaves no notice when another tab hears of it first", async () => {
  const { load, states } = newWorld();
  const [sender, other] = [load(), load()];
  const { key, answer } = sender.send(BET);
  other.hear(key, { ok: true, value: key, index: 1 });
  expect([(await answer).ok, states()]).toEqual([true, []]);
});

test.each([
  ["loses requests", "refused"],
  ["loses responses", "done"],
] as const)("on a network that %s, the bet of a closed tab ends as %s in another", async (network, state) => {
  const { world, load, pass, states } = newWorld();
  world.network = network;
  load().send(BET);
  await pass(60_000);
  const other = load();
  world.network = "up";
  await other.lookUp();
  expect(states()).toEqual(["retrying"]);
  await pass(60_000);
  await other.lookUp();
  expect(states()).toEqual([state]);
});

test.each([
  [true, "done"],
  [false, "unknown"],
])("after a restore, a success is looked up again (restored with it: %s)", async (hasIt, state) => {
  const { world, load, states, inDoubt } = newWorld();
  await (await inDoubt("loses responses")).writes.lookUp();
  expect(states()).toEqual(["done"]);
  Object.assign(world, { bookId: "restored", done: hasIt ? world.done : [] });
  const writes = load();
  writes.resume();
  await writes.lookUp();
  load().resume();
  expect(states()).toEqual([state]);
});

test("a write whose notice was closed is forgotten after a day, if the book does not know it", async () => {
  const { world, pass, states, inDoubt } = newWorld();
  const { writes, key } = await inDoubt("loses requests");
  world.fate = "unknown";
  writes.dismiss(key);
  await pass(KEY_LASTS_MS);
  await writes.lookUp();
  expect([writes.isFollowed(writes.log.find(key)!), states()]).toEqual([false, ["unknown"]]);
  await pass(24 * 3_600_000);
  await writes.lookUp();
  expect(states()).toEqual([]);
});

test("a preview is no write", () => {
  const paths = ["/api/caps", "/api/games/1/settle/preview?multiples=optional", "/api/fixtures?dryRun=true"];
  expect(paths.filter((path) => isWrite("POST", path))).toEqual([]);
  expect(isWrite("POST", "/api/fixtures?dryRun=false")).toBe(true);
});
