// @module-tag feature
// Retries every write of the contracts: at once, after a later write to the same thing, and after a second admin's approval.
import { assertNo } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { GUARDED_ACTIONS, type RouteConfig } from "../../src/contract/route.ts";
import { ROUTE_LIST } from "../../src/features/route-list.ts";
import { type Answer, freshKey, type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";
import { type Body, Scene, type Write } from "./scene.ts";
import { BOOKS, type Case, WITHOUT_EFFECT } from "./writes.ts";
import { SITE_KEY } from "../support/site-node.ts";

const WRITES = new Map(
  ROUTE_LIST.flatMap((routes) => Object.entries(routes as Record<string, RouteConfig>)).filter(
    ([, { key }]) => key !== undefined,
  ),
);

it("has a case for every write that is not declared as sent once", () => {
  const repeatable = [...WRITES].filter(([, { repeat }]) => repeat?.is !== "unsafe").map(([name]) => name);
  const cases = BOOKS.flatMap(({ cases }) => Object.keys(cases));
  expect(cases.toSorted()).toEqual(repeatable.toSorted());
});

function sceneWith(options: MemoryNodeOptions): () => Scene {
  let scene: Scene;
  beforeAll(async () => void (scene = new Scene(await startMemoryNode(options))));
  afterAll(() => scene.node.close());
  return () => scene;
}

/** Sends the write with `first`, and calls `retry` right after it and after the later write. */
async function play(
  scene: Scene,
  [name, make]: readonly [string, Case],
  first: (write: Write, key: string) => Promise<Answer>,
  retry: (write: Write, key: string, first: Answer) => Promise<void>,
): Promise<void> {
  const [[write, later], key] = [await make(scene), freshKey()];
  expect(write[0]).toMatch(new RegExp(`^${name.replaceAll(/:\w+/g, "[^/]+")}$`));
  if (write[2] !== SITE_KEY) await scene.must("GET /api/balance", undefined, write[2]);
  const retryChangesNothing = async (): Promise<void> => {
    const before = await scene.state();
    try {
      await retry(write, key, answer);
    } finally {
      const after = await scene.state();
      assertNo("lost or doubled write", () => expect(after).toEqual(before));
    }
  };

  const untouched = await scene.state();
  const answer = await first(write, key);
  expect(answer.status, answer.text).toBeLessThan(300);
  expect(answer.text).not.toContain('"detail"');
  if (!(name in WITHOUT_EFFECT)) expect(await scene.state(), answer.text).not.toEqual(untouched);
  await retryChangesNothing();

  const laterWrite = typeof later === "function" ? await later(answer.body as unknown as Body) : later;
  const written = await scene.state();
  await scene.must(...laterWrite);
  expect(await scene.state(), "the later write").not.toEqual(written);
  await retryChangesNothing();
}

describe.each(BOOKS)("in $name", ({ options, cases }) => {
  const all = Object.entries(cases);
  const guarded = all.filter(([name]) => ![null, "noStaff"].includes(WRITES.get(name)!.secondPerson!));

  describe("with one admin", () => {
    const scene = sceneWith(options as MemoryNodeOptions);
    it.each(all)("%s counts once", (name, make) =>
      play(
        scene(),
        [name, make],
        (write, key) => scene().send(write, key),
        async (write, key, first) => {
          const again = await scene().send(write, key);
          expect(again.status, again.text).toBe(first.status);
          expect(again.text).not.toContain('"detail"');
          if (WRITES.get(name)!.repeat === undefined) expect(again.commandIndex).toBe(first.commandIndex);
        },
      ),
    );
  });

  if (guarded.length === 0) return;
  describe("with two admins", () => {
    const scene = sceneWith({ ...options, secondPerson: GUARDED_ACTIONS } as MemoryNodeOptions);
    it.each(guarded)("%s counts once, and its retry learns that it was done", (name, make) =>
      play(
        scene(),
        [name, make],
        async (write, key) => {
          // Only a cashier needs an approval for an ordinary claim.
          const role = name.endsWith("/claim") ? "cashier" : "admin";
          return await scene().approve(write, await scene().send(write, key, { role }));
        },
        async (write, key, first) => {
          const { index } = scene().book;
          const again = await scene().send(write, key);
          if (again.status < 300) {
            // The request needs no second admin any more, so the book replays it.
            expect(WRITES.get(name)!.secondPerson).toBe("ifRisky");
            expect(again.text).not.toContain('"detail"');
            expect(again.status).toBe(first.status);
          } else {
            expect(again.body).toMatchObject({ status: 409, code: "already_done", sameRequest: true });
            expect(scene().book.index, "no command is submitted").toBe(index);
          }
        },
      ),
    );
  });
});
