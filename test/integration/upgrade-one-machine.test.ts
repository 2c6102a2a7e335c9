// @module-tag slow
// Follows docs/operate/upgrading.md for a system that `quorumbook start` runs. Customers bet all the time, also while it is down.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { BOOK_VERSION } from "@quorumbook/betting-core";
import { assertNo, expectCrashes, waitFor } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { PREVIOUS_RELEASE, unpackRelease } from "@quorumbook/test-support/released";
import { newSystem, type System } from "@quorumbook/test-support/system";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { storedText } from "../released/releases.ts";
import { expectStatus } from "./acceptance/support/http.ts";
import {
  balanceOf,
  betOn,
  expectAccount,
  type Game,
  newKey,
  type Person,
  tryBet,
  World,
} from "./acceptance/support/people.ts";
import { expectOneDigest, WITH_ADMIN } from "./acceptance/support/system.ts";
import { inSequence } from "./support/in-sequence.ts";

const { version: RELEASED_VERSION } = JSON.parse(storedText(PREVIOUS_RELEASE, "commands.json")) as {
  version: number;
};
const STAKE = 100;
const FUNDS = 10_000_000;
const folder = mkdtempSync(join(tmpdir(), "quorumbook-released-"));
const programs = { released: "", newNodes: "", present: "" };

beforeAll(() => {
  programs.present = builtProgram("main");
  programs.released = join(unpackRelease(PREVIOUS_RELEASE, join(folder, "released")), "main.js");
  // A cluster is in this state once its nodes are upgraded, but not yet auth-server and the entry point.
  const mixed = unpackRelease(PREVIOUS_RELEASE, join(folder, "mixed"));
  writeFileSync(join(mixed, "node.js"), `import "${pathToFileURL(builtProgram("node")).href}";`);
  programs.newNodes = join(mixed, "main.js");
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe.each([
  { with: "without a snapshot", hasSnapshot: false },
  { with: "with a snapshot", hasSnapshot: true },
])(`a system of ${PREVIOUS_RELEASE} $with`, { timeout: 300_000 }, ({ hasSnapshot }) => {
  const assertStillNo = inSequence();
  let system: System;
  let world: World;
  let game: Game;
  let ann: Person;
  /** One customer has registered under each program. */
  const customers: Person[] = [];
  const bets: { readonly key: string; readonly body: object; readonly id: number }[] = [];

  beforeAll(async () => {
    const settings = { ...WITH_ADMIN, QUORUMBOOK_RATE_LIMIT: "0" };
    system = await newSystem({ settings, quorumbook: [process.execPath, programs.released] });
    await system.start();
    world = await World.of(system);
    game = await world.game({ pricing: { margin: 5_000_000 } });
    ann = await world.richBettor(FUNDS);
    customers.push(ann);
  });

  afterAll(() => system.close());

  const asAdmin = (words: readonly string[]) =>
    system.command(words, { env: { QUORUMBOOK_URL: system.origin, QUORUMBOOK_TOKEN: world.admin.token } });

  /** Repeats a request until the system answers it, or the test has failed. @returns the id of the bet */
  async function insist(key: string, body: object, failed: AbortSignal): Promise<number> {
    for (;;) {
      const answer = await tryBet(ann, body, key).catch(() => undefined);
      if (answer !== undefined && answer.status < 500) {
        expectStatus(answer, 201);
        return answer.body.bet.id;
      }
      await sleep(200, undefined, { signal: failed });
    }
  }

  async function bet(failed: AbortSignal): Promise<void> {
    const [key, body] = [newKey(), betOn(game, `opt${1 + (bets.length % 2)}`, STAKE)];
    const id = await insist(key, body, failed);
    bets.push({ key, body, id });
  }

  /** Afterwards each bet must be there once, on nodes with equal digests, and each customer must be able to log in. */
  async function underBets(work: () => Promise<void>): Promise<void> {
    const [done, failed] = [new AbortController(), new AbortController()];
    const keepBetting = async (): Promise<void> => {
      while (!done.signal.aborted) await Promise.all([bet(failed.signal), sleep(50)]);
      await bet(failed.signal);
    };
    await bet(failed.signal);
    await Promise.all([keepBetting(), keepBetting(), work().finally(() => done.abort())]).finally(() =>
      failed.abort(),
    );
    const { totalStaked } = await world.read(game.id);
    assertStillNo("lost or doubled write", () => expect(totalStaked).toBe(STAKE * bets.length));
    const { balance } = await waitFor("the balance is read", () => balanceOf(ann).catch(() => undefined));
    assertStillNo("lost or doubled write", () => expect(balance).toBe(FUNDS - STAKE * bets.length));
    await expectOneDigest(system);
    customers.push(await world.bettor());
    for (const { username } of customers) await expectAccount(world.anyone, username);
  }

  async function changeTo(program: string): Promise<void> {
    if (hasSnapshot) await asAdmin(["snapshot"]);
    expect(await system.stop()).toEqual({ exitCode: 0, leftBehind: [] });
    system.quorumbook = [process.execPath, program];
    await system.start();
  }

  async function bookVersion(): Promise<number> {
    // On a busy machine, an election may be under way.
    const status = await waitFor("a node leads", () => asAdmin(["status"]));
    return Number(/the book is at version (\d+)/.exec(status)?.[1]);
  }

  test("starts with the new release, and its book keeps its version", async () => {
    await underBets(() => changeTo(programs.present));
    expect(await bookVersion()).toBe(RELEASED_VERSION);
  });

  test("goes back, also with the accounts that the new release has used", async () => {
    await underBets(() => changeTo(programs.released));
    expect(await bookVersion()).toBe(RELEASED_VERSION);
  });

  if (hasSnapshot)
    test("runs new nodes behind the released entry point and auth-server", () =>
      underBets(() => changeTo(programs.newNodes)));

  test("is raised by an operator", async () => {
    await underBets(async () => {
      await changeTo(programs.present);
      expect(await bookVersion()).toBe(RELEASED_VERSION);
      await asAdmin(["raise-version"]);
    });
    expect(await bookVersion()).toBe(BOOK_VERSION);
  });

  if (!hasSnapshot)
    test("then refuses the old release, which does it no harm", () =>
      underBets(async () => {
        const endExcuse = expectCrashes();
        await expect(changeTo(programs.released)).rejects.toThrow(`the log is at version ${BOOK_VERSION}`);
        endExcuse();
        system.quorumbook = [process.execPath, programs.present];
        await system.start();
      }));

  test("answers a repeated request from any stage with its first bet", async () => {
    assertNo("lost or doubled write", () => expect(new Set(bets.map(({ id }) => id)).size).toBe(bets.length));
    for (const { key, body, id } of bets.filter((_, at) => at % 3 === 0)) {
      const again = await insist(key, body, AbortSignal.timeout(20_000));
      assertNo("lost or doubled write", () => expect(again).toBe(id));
    }
  });
});
