// @module-tag feature
// What an approval covers, and who may give it. These examples need no node.
import { generateKeyPairSync } from "node:crypto";
import { readApproval } from "@quorumbook/client";
import { expect, it } from "vitest";
import type { GuardedAction } from "../../src/contract/route.ts";
import type { Identity } from "../../src/security/identity.ts";
import { fingerprintOf, SecondPerson } from "../../src/security/second-person.ts";

const { privateKey } = generateKeyPairSync("ed25519");
const [ANN, BOB] = ["ann", "bob"].map((userId) => ({ userId, role: "admin" })) as [Identity, Identity];

const guard = (...actions: GuardedAction[]) =>
  new SecondPerson(
    { now: { secondPerson: actions, staffPasskeys: false, saleGainMax: null } },
    privateKey,
    "a cluster",
    () => 0,
  );
const requestOf = (body: unknown) => ({ method: "POST", path: "/api/admin/bankroll", body });

function ask(body: unknown, why?: string) {
  const { detail, facts } = guard().refusalOf(
    guard().propose(requestOf(body), ANN, { key: undefined, why }),
  ).refusal;
  return { detail, approval: String(facts!["approval"]) };
}

/** Returns the first admin's name, or the reason of the refusal. */
function approve(body: unknown, approval: string, admin = BOB): unknown {
  try {
    return guard().approve(requestOf(body), approval, admin).by;
  } catch (error) {
    return (error as ReturnType<SecondPerson["refusalOf"]>).refusal.detail;
  }
}

it("bankroll guards payments too, and no other action guards another", () => {
  const actions = ["settle", "bankroll", "payments"] as const;
  const guarded = actions.map((set) => actions.filter((action) => guard(set).isRequiredFor(action)));
  expect(guarded).toEqual([["settle"], ["bankroll", "payments"], ["payments"]]);
});

it("an admin bets only while no action needs two", () => {
  expect([guard().mayBet(ANN), guard("void").mayBet(ANN)]).toEqual([true, false]);
});

it("the refusal begins with its reason, if it has one", () => {
  expect(ask({}).detail).toMatch(/^Nothing was changed/);
  expect(ask({}, "The rules change.").detail).toMatch(/^The rules change\. Nothing was changed/);
});

it("an approval carries a body of up to 4000 bytes", () => {
  const bodies = [4_000, 4_001].map((bytes) => ({ reason: "a".repeat(bytes - '{"reason":""}'.length) }));
  expect(bodies.map((body) => readApproval(ask(body).approval)?.body)).toEqual([bodies[0], {}]);
});

it("the order of fields does not count, but that of a list does", () => {
  const { approval } = ask({ a: null, b: [1, 2], c: 3 });
  expect(approve({ c: 3, a: null, b: [1, 2] }, approval)).toBe("ann");
  for (const b of [[2, 1], { 0: 1, 1: 2 }])
    expect(approve({ a: null, b, c: 3 }, approval)).toMatch(/for a different request/);
});

it("an approval holds neither with a mistyped signature nor for a program's key", () => {
  const { approval } = ask({});
  const mistyped = approval.slice(0, -1) + (approval.endsWith("A") ? "B" : "A");
  for (const text of [mistyped, approval.slice(0, -1)]) expect(approve({}, text)).toMatch(/is not valid/);
  expect(approve({}, approval, { ...BOB, scope: "prices" })).toMatch(/^A key cannot/);
});

it("requests that differ only in their previews have one fingerprint", () => {
  const bodies = [{ winner: 1 }, { winner: 1, previewHash: "a" }, { winner: 2 }];
  const prints = bodies.map((body) => fingerprintOf(requestOf(body)));
  expect(prints.map((print) => print === prints[0])).toEqual([true, true, false]);
});
