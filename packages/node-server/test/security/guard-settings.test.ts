// @module-tag feature
// A node's own guards against those of its book. These examples need no node.
import type { Guards } from "@quorumbook/betting-core";
import { expect, it } from "vitest";
import { GUARDED_ACTIONS } from "../../src/contract/route.ts";
import { judgeGuards } from "../../src/features/guards/judge-guards.ts";
import { NodeGuards } from "../../src/features/guards/node-guards.ts";
import { weakeningOf } from "../../src/features/guards/weakening.ts";
import { SecondPerson } from "../../src/security/second-person.ts";
import type { Services } from "../../src/services/all-services.ts";

const NONE: Guards = { secondPerson: [], staffPasskeys: false, saleGainMax: null };
const PASSKEYS = { staffPasskeys: true };

function start(
  own: Partial<Guards>,
  { machine = {}, ready = true, frozen = "placeBet", payments = "none" } = {},
) {
  const logged: object[] = [];
  const book = {
    guards: () => NONE,
    rules: () => ({ payments }),
    freezes: () => [{ command: "expire" }, { command: frozen }],
  };
  const parts = {
    machine: { book, opened: true, ...machine },
    gateway: { submit: (command: object) => logged.push(command) },
    machines: {},
    log: { status: () => ({ ready, nodeId: "node1" }) },
  } as unknown as Services;
  const guards = new NodeGuards(own, parts);
  const secondPerson = new SecondPerson(guards, () => expect.unreachable(), "a cluster", Date.now);
  return {
    guards,
    logged,
    notes: () => judgeGuards({ ...parts, guards, secondPerson }).map((note) => JSON.stringify(note)),
  };
}

it("a stricter setting is logged in the name of its server", async () => {
  const { guards, logged } = start(PASSKEYS);
  await guards.job.run();
  await guards.tighten(PASSKEYS, "auth-server");
  await guards.tighten(NONE);
  expect(logged).toMatchObject(
    ["node1", "auth-server"].map((name) => ({
      ...PASSKEYS,
      mayWeaken: false,
      reason: `${name} has QUORUMBOOK_ADMIN_SECOND_FACTOR`,
    })),
  );
});

it.each<object>([
  { machine: { opened: false } },
  { machine: { isRebuilding: true } },
  { ready: false },
  { frozen: "setGuards" },
])("nothing is logged while the book cannot take it: %j", async (state) => {
  const { guards, logged } = start(PASSKEYS, state);
  await guards.job.run();
  expect(logged).toEqual([]);
});

it("no change goes below the node's settings", () => {
  const { guards } = start(PASSKEYS);
  expect(() => guards.refuseBelowSettings({ staffPasskeys: false })).toThrow(
    "QUORUMBOOK_ADMIN_SECOND_FACTOR",
  );
  expect(() => guards.refuseBelowSettings({ secondPerson: [] })).not.toThrow();
});

it.each<[Partial<Guards>, object, string[]]>([
  [{ secondPerson: ["settle", "bankroll"] }, { payments: "cashier" }, ["is needed for: void."]],
  [{ secondPerson: GUARDED_ACTIONS }, { payments: "cashier" }, []],
  [{}, { payments: "cashier", machine: { opened: false } }, []],
])("with the guards %j and %j, check notes %j", (own, state, notes) => {
  expect(start(own, state).notes()).toEqual(notes.map((words) => expect.stringContaining(words)));
});

const GAINS = "Cash-outs might gain more before their results.";

it.each<[Partial<Guards>, Partial<Guards>, string | undefined]>([
  [
    { secondPerson: ["settle", "void"] },
    { secondPerson: ["void"] },
    "One admin would be enough for: settle.",
  ],
  [PASSKEYS, { staffPasskeys: false }, "Staff would need no passkey."],
  [{}, PASSKEYS, undefined],
  [{}, { saleGainMax: 5 }, GAINS],
  [{ saleGainMax: 5 }, { saleGainMax: 6 }, GAINS],
  [{ saleGainMax: 5 }, { saleGainMax: 4 }, undefined],
])("from %j to %j, the second admin reads: %s", (before, change, words) => {
  expect(weakeningOf({ ...NONE, ...before }, change)).toBe(words);
});
