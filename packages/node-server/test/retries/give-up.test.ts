// @module-tag feature
// Gives up every write that the book replays: before it arrives, after it, and while it waits for a second admin.
import { assertNo } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { GUARDED_ACTIONS, type RouteConfig } from "../../src/contract/route.ts";
import { ROUTE_LIST } from "../../src/features/route-list.ts";
import { HOUR } from "../support/match-day.ts";
import { expectProblem, freshKey, type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";
import { BOB, Scene, type Write } from "./scene.ts";
import { BOOKS } from "./writes.ts";
import { SITE_KEY } from "../support/site-node.ts";

const ROUTES = new Map(ROUTE_LIST.flatMap((routes) => Object.entries(routes as Record<string, RouteConfig>)));
const GIVEN_UP = { status: "rejected", code: "given_up" };
const IN_STEPS = [
  "PUT /api/prices",
  "POST /api/fixtures",
  "POST /api/facts",
  "POST /api/fixtures/:id/start",
  "POST /api/fixtures/:id/void-bets",
];

function sceneWith(options: MemoryNodeOptions): () => Scene {
  let scene: Scene;
  beforeAll(async () => void (scene = new Scene(await startMemoryNode(options))));
  afterAll(() => scene.node.close());
  return () => scene;
}

/** It opens the sender's account. */
function firstReadOf([, , as]: Write): Write {
  return [as === SITE_KEY ? "GET /api/site/users" : "GET /api/balance", undefined, as];
}

async function expectLateCopyToDoNothing(s: Scene, write: Write, send: () => ReturnType<Scene["send"]>) {
  await s.must(...firstReadOf(write));
  const before = await s.state();
  const late = await send();
  const after = await s.state();
  assertNo("lost or doubled write", () => expect(after).toEqual(before));
  expectProblem(late, 409, "given_up");
}

describe.each(BOOKS)("in $name", ({ options, cases }) => {
  const replayed = Object.entries(cases).filter(([name]) => ROUTES.get(name)!.repeat === undefined);
  const guarded = replayed.filter(([name]) => ![null, "noStaff"].includes(ROUTES.get(name)!.secondPerson!));

  describe("with one admin", () => {
    const scene = sceneWith(options as MemoryNodeOptions);
    const done: [Write, key: string, sentAt: number][] = [];
    const expectNoneUndone = async (s: Scene, writes = done): Promise<void> => {
      for (const [write, key, sentAt] of writes)
        expect((await s.giveUp(write, key, s.node.log.now() - sentAt))["status"], write[0]).not.toBe(
          "rejected",
        );
    };

    it.each(replayed)("%s ends in yes or no", async (name, make) => {
      const s = scene();
      const [[write], lost, key] = [await make(s), freshKey(), freshKey()];
      await s.must(...firstReadOf(write));
      expect(await s.giveUp(write, lost)).toEqual(GIVEN_UP);
      await expectLateCopyToDoNothing(s, write, () => s.send(write, lost));
      expect(await s.giveUp(write, lost)).toEqual(GIVEN_UP);

      done.push([write, key, s.node.log.now()]);
      expect((await s.send(write, key)).status).toBeLessThan(300);
      expect(await s.giveUp(write, key)).toEqual({ status: IN_STEPS.includes(name) ? "begun" : "accepted" });
      await s.pass(HOUR);
      await expectNoneUndone(s, done.slice(-1));
    });

    it("none of those that were done is called undone a day later", async () => {
      const s = scene();
      await s.pass(24 * HOUR);
      await expectNoneUndone(s);
    });
  });

  if (guarded.length === 0) return;
  describe("with two admins", () => {
    const scene = sceneWith({ ...options, secondPerson: GUARDED_ACTIONS } as MemoryNodeOptions);
    it.each(guarded)("%s ends in yes or no for its author and its approver", async (name, make) => {
      const s = scene();
      const [write] = await make(s);
      const [lost, key, lostApproval, approval] = [freshKey(), freshKey(), freshKey(), freshKey()];
      // Only a cashier needs an approval for an ordinary claim.
      const author = { role: name.endsWith("/claim") ? "cashier" : "admin" };
      expect(await s.giveUp(write, lost)).toEqual(GIVEN_UP);
      await expectLateCopyToDoNothing(s, write, () => s.send(write, lost, author));

      const asked = await s.send(write, key, author);
      const headers = { "book-approval": String(asked.body["approval"]) };
      expect(await s.giveUp(write, key)).toEqual({ status: "filed" });
      expect(await s.giveUp(write, lostApproval, 0, BOB)).toEqual(GIVEN_UP);
      await expectLateCopyToDoNothing(s, write, () => s.send(write, lostApproval, { ...BOB, headers }));

      expect((await s.send(write, approval, { ...BOB, headers })).status).toBeLessThan(300);
      const status = IN_STEPS.slice(3).includes(name) ? "begun" : "accepted";
      expect([await s.giveUp(write, key), await s.giveUp(write, approval, 0, BOB)]).toEqual([
        { status },
        { status },
      ]);
    });
  });
});
