// @module-tag feature
// One node's view of the upgrade, on clocks that the test winds. test/integration/upgrade-week has real programs.
import { BOOK_VERSION, SYSTEM } from "@quorumbook/betting-core";
import { PREVIOUS_BOOK_VERSION, UPGRADE_DELAY_MS as WEEK } from "@quorumbook/betting-core/internal";
import { BOOK_VERSION_OF_RELEASE, CallError } from "@quorumbook/server-kit";
import { describe, expect, onTestFinished, test } from "vitest";
import { rejectionProblem } from "../../src/contract/rejection-problem.ts";
import type { NodeAnswer } from "../../src/features/cluster/schemas.ts";
import { performDuties } from "../../src/features/duties/leader-duties.ts";
import { type AuthRelease, releaseOfAuth } from "../../src/features/upgrade/auth-releases.ts";
import { BookUpgrade } from "../../src/features/upgrade/book-upgrade.ts";
import { type Obstacle, outdatedRemedy } from "../../src/features/upgrade/upgrade-words.ts";
import { newLeadershipId } from "../../src/replication/book-versions.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";

const MINUTE = 60_000;
const DAY = 86_400_000;

async function bookOf(version: number) {
  const node = await startMemoryNode({ version });
  onTestFinished(() => node.close());
  const { machine, permissions } = node.node.services;
  const { log } = node;
  const world = {
    auth: "current" as AuthRelease,
    clusterId: "memory",
    peer: {} as Partial<NodeAnswer>,
  };
  const said: string[] = [];
  let uptimeMs = 0;
  const startProcess = () =>
    new BookUpgrade({
      machine,
      log,
      permissions,
      clusterId: world.clusterId,
      peerReports: () => new Map([["node2", { reachable: true, ...world.peer } as NodeAnswer]]),
      authRelease: async () => world.auth,
      wallMs: () => log.now(),
      uptimeMs: () => uptimeMs,
      say: (message) => said.push(message),
    });
  let upgrade = startProcess();
  /** Lets time pass on both clocks, and lets the node do all that it then has to do. */
  const pass = async (ms = 0) => {
    node.advance(ms);
    uptimeMs += ms;
    for (let look = 0; look < 4; look++) {
      await upgrade.job.run(new AbortController().signal);
      await node.catchUp();
    }
  };
  return {
    node,
    world,
    said,
    pass,
    version: () => machine.book.version,
    upgrade: () => upgrade,
    leftMs: () => (upgrade.report()?.dueAt ?? Number.NaN) - log.now(),
    restart: () => void (upgrade = startProcess()),
    lead: (id: string) => log.submit({ type: "beginLeadership", actor: SYSTEM, id, term: 1 }),
    /** Adds a member, and returns the function that makes it respond. */
    async addMember() {
      await log.changeMembers({ type: "add-learner", nodeId: "node2", address: "node2:1" });
      const status = log.status.bind(log);
      return () => {
        log.status = () => ({
          ...status(),
          members: status().members.map((member) => ({ ...member, reachable: true })),
        });
      };
    },
  };
}

describe("a book of the previous version", () => {
  test("goes to the newest one after seven days, and not a millisecond earlier", async () => {
    const book = await bookOf(PREVIOUS_BOOK_VERSION);
    await book.pass();
    expect(book.said).toEqual([expect.stringMatching(/goes to version 10 at 2026-11-29.12:00/)]);
    await book.pass(WEEK - 1);
    expect(book.version()).toBe(PREVIOUS_BOOK_VERSION);
    await book.pass(1);
    expect(book.version()).toBe(BOOK_VERSION);
    expect(book.said.at(-1)).toBe("The book is now at version 10.");
    expect([book.upgrade().report(), book.upgrade().findings()]).toEqual([undefined, []]);
  });

  test("says what the step asks of staff, until it is done", async () => {
    const book = await bookOf(PREVIOUS_BOOK_VERSION);
    await book.pass();
    const notice = book.upgrade().notice();
    expect(notice[1]).toMatch(
      new RegExp(`^From version ${BOOK_VERSION}, a market can have several stops.* resume `),
    );
    expect(notice.join("\n")).not.toMatch(/withdrawal|second admin/);
    expect(book.upgrade().report()?.newRules).toEqual(notice);
    expect(book.upgrade().findings()[0]?.details).toEqual(notice);
    expect(book.upgrade().notice([book.upgrade().findings()[0]!.id])).toEqual([]);
    await book.pass(WEEK);
    expect(book.upgrade().notice()).toEqual([]);
  });

  test("logs nothing while it waits", async () => {
    const book = await bookOf(PREVIOUS_BOOK_VERSION);
    await book.pass();
    const records = book.node.node.services.machine.book.clusterRecords();
    for (let day = 0; day < 6; day++) await book.pass(DAY);
    expect(book.node.node.services.machine.book.clusterRecords()).toEqual(records);
  });

  test("counts the days on which it was stopped", async () => {
    const book = await bookOf(PREVIOUS_BOOK_VERSION);
    await book.pass();
    book.node.advance(WEEK);
    book.restart();
    await book.pass();
    expect(book.version()).toBe(BOOK_VERSION);
  });

  test.each([2 * DAY, 400 * DAY])("keeps its whole week if the clock jumps by %i ms", async (jumpMs) => {
    const book = await bookOf(PREVIOUS_BOOK_VERSION);
    await book.pass();
    await book.pass(DAY);
    book.node.advance(jumpMs);
    await book.pass();
    expect(book.leftMs()).toBe(6 * DAY);
    book.restart();
    await book.pass();
    await book.pass(6 * DAY - MINUTE);
    expect(book.version()).toBe(PREVIOUS_BOOK_VERSION);
    await book.pass(MINUTE);
    expect(book.version()).toBe(BOOK_VERSION);
  });

  test("begins its week again after an older release has led it, but not after an election", async () => {
    const book = await bookOf(PREVIOUS_BOOK_VERSION);
    await book.pass();
    await book.pass(6 * DAY);
    await book.lead(newLeadershipId({ version: PREVIOUS_BOOK_VERSION }));
    await book.pass();
    expect(book.leftMs()).toBe(DAY);
    await book.lead("5f0c1d2e3a4b6978");
    book.node.advance(2 * DAY);
    book.restart();
    await book.pass();
    expect([book.version(), book.leftMs()]).toEqual([PREVIOUS_BOOK_VERSION, WEEK]);
  });

  test("begins its week again in the cluster that a restore has made", async () => {
    const book = await bookOf(PREVIOUS_BOOK_VERSION);
    await book.pass();
    book.node.advance(30 * DAY);
    book.world.clusterId = "restored";
    book.restart();
    await book.pass();
    expect([book.version(), book.leftMs()]).toEqual([PREVIOUS_BOOK_VERSION, WEEK]);
  });

  test("waits for the auth servers, and begins again if one goes back", async () => {
    const book = await bookOf(PREVIOUS_BOOK_VERSION);
    for (const auth of ["older", "unknown"] as const) {
      book.world.auth = auth;
      await book.pass(WEEK);
      expect({ ...book.upgrade().report(), newRules: undefined }).toEqual({
        version: BOOK_VERSION,
        waitsFor: ["node1"],
        text: expect.stringContaining("an auth server of node1"),
      });
    }
    book.world.auth = "current";
    await book.pass();
    book.world.auth = "unknown";
    await book.pass(DAY);
    // A restart of the auth server is no news, but an outage is.
    expect(book.said.at(-1)).not.toContain("auth server");
    await book.pass(MINUTE);
    expect(book.said.at(-1)).toContain("auth server");
    expect(book.leftMs()).toBe(6 * DAY - MINUTE);
    book.world.auth = "older";
    await book.pass(DAY);
    book.world.auth = "current";
    await book.pass(DAY);
    expect(book.leftMs()).toBe(WEEK);
  });

  test("names a member that is absent at the end of the week, and goes on once it is removed", async () => {
    const book = await bookOf(PREVIOUS_BOOK_VERSION);
    await book.pass();
    await book.addMember();
    await book.pass(WEEK + DAY);
    expect(book.version()).toBe(PREVIOUS_BOOK_VERSION);
    expect(book.upgrade().findings()).toMatchObject([
      { text: expect.stringContaining("node2 does not respond"), remedy: expect.stringContaining("remove") },
    ]);
    await book.node.log.changeMembers({ type: "remove", nodeId: "node2" });
    await book.pass();
    expect(book.version()).toBe(BOOK_VERSION);
  });

  test("has no week while a member runs an older release", async () => {
    const book = await bookOf(PREVIOUS_BOOK_VERSION);
    await book.pass();
    (await book.addMember())();
    book.world.peer = { bookVersionMax: PREVIOUS_BOOK_VERSION };
    await book.pass(WEEK);
    expect({ ...book.upgrade().report(), newRules: undefined }).toEqual({
      version: BOOK_VERSION,
      waitsFor: ["node2"],
      text: expect.stringContaining("node2 runs an older release"),
    });
  });
});

describe("an older book", () => {
  test.each([3, 5, 7, 8])(
    "of version %i serves nothing, goes to version 9, and has its week",
    async (from) => {
      const book = await bookOf(from);
      const { bookIndex } = await book.node.get("/api/games");
      expectProblem(await book.node.get("/api/balance", { as: "ann" }), 503, "no_leader");
      expect(book.node.node.services.machine.book.index).toBe(bookIndex);
      await book.pass();
      expect([book.version(), book.leftMs()]).toEqual([PREVIOUS_BOOK_VERSION, WEEK]);
      expect((await book.node.get("/api/balance", { as: "ann" })).status).toBe(200);
    },
  );

  test.each([
    ["this release has restored", true, "suspended"],
    ["ran on after an older release restored it", false, "open"],
  ])("without a name that %s notes the restore: %s", async (_, bindsUnnamed, status) => {
    const game = { question: "Who wins?", category: "real", outcomes: ["A", "B"], pricing: {} };
    const past = [{ type: "createGame", actor: SYSTEM, ...game }];
    const node = await startMemoryNode({ version: 3, past });
    onTestFinished(() => node.close());
    const { machine, permissions } = node.node.services;
    const { log } = node;
    const restoreNote = { index: machine.book.index, completeUntil: log.now(), bindsUnnamed };
    node.advance(DAY);
    await log.raiseVersion(PREVIOUS_BOOK_VERSION);
    const bookId = "f".repeat(16);
    const sources = { book: () => machine.book, logVersion: () => machine.logVersion, bookId: () => bookId };
    while (await performDuties({ ...sources, permissions, log, restoreNote, rules: {}, bankroll: 0 }));
    expect(machine.book.name?.bookId).toBe(bookId);
    expect(machine.book.restores().length).toBe(bindsUnnamed ? 1 : 0);
    expect((await node.get("/api/games")).body).toMatchObject({ items: [{ status }] });
  });

  test("stays as it is while a member is absent or older, and says what to do", async () => {
    const book = await bookOf(5);
    const respond = await book.addMember();
    await book.pass();
    await book.pass(MINUTE);
    expect(book.said.at(-1)).toMatch(/version 5.*node2 does not respond.*members remove node2 instead\.$/);
    respond();
    book.world.peer = { bookVersionMax: PREVIOUS_BOOK_VERSION };
    await book.pass(MINUTE);
    expect(book.said.at(-1)).toMatch(/node2 runs an older release.*raise-version 9/);
    expect(book.version()).toBe(5);
    book.world.peer = { bookVersionMax: BOOK_VERSION };
    await book.pass();
    expect(book.version()).toBe(PREVIOUS_BOOK_VERSION);
  });
});

test("an auth server names the newest version, and one without that route is older", async () => {
  const current = async () => ({ bookVersionMax: BOOK_VERSION_OF_RELEASE });
  const failing = (status: number) => () => Promise.reject(new CallError("it refuses", { status }));
  expect(BOOK_VERSION_OF_RELEASE).toBe(BOOK_VERSION);
  expect(await releaseOfAuth([current, current])).toBe("current");
  expect(await releaseOfAuth([current, failing(503)])).toBe("unknown");
  expect(await releaseOfAuth([failing(503), failing(404)])).toBe("older");
});

test("a refusal for the book's version says what an early upgrade gives up", () => {
  const refusal = rejectionProblem({
    code: "book_version",
    version: PREVIOUS_BOOK_VERSION,
    needs: BOOK_VERSION,
  });
  expect(refusal.detail).toMatch(/upgrades itself.*give up going back.*raise-version/);
});

test("nobody is told to stop the machines unless one of them runs an older release", () => {
  const remedyIf = (...states: Obstacle["is"][]) =>
    outdatedRemedy(
      PREVIOUS_BOOK_VERSION,
      states.map((is) => ({ nodeId: "node2", is })),
    );
  expect(remedyIf("unheard", "older")).toMatch(/^Stop all machines/);
  expect(remedyIf("halted")).toMatch(/check says about node2/);
  // A lost member has just been removed, or replaced by one that is still starting.
  for (const remedy of [remedyIf(), remedyIf("unheard")]) expect(remedy).toMatch(/^That takes a few seconds/);
});
