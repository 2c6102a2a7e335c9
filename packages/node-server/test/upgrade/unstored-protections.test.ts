// @module-tag feature
// Release 2.0.0 files a non-runner without a protection, so at version 9 the node stops its race.
import { expect, it, onTestFinished, vi } from "vitest";
import { MatchDay } from "../support/match-day.ts";
import { startMemoryNode } from "../support/memory-node.ts";

const ADMIN = { as: "admin" };
const STOP = "/api/admin/emergency-stop";

async function openRace() {
  const node = await startMemoryNode({ version: 9, secondPerson: ["void"] });
  onTestFinished(() => node.close());
  await node.catchUp();
  const day = new MatchDay(node);
  const { gateway } = node.node.services;
  const race = await day.open({
    name: "Stakes",
    sport: "racing",
    participants: ["A", "B", "C", "D"],
    markets: [{ type: "outright", line: 1, pricing: { odds: [1.7, 4, 6, 9] } }],
  });
  const takesBets = async () => (await day.bet("ann", race.result)).status === 201;
  /** The request reaches the log as it does from a node of 2.0.0. @returns a function that retracts it */
  const fileNonRunner = async () => {
    const submit = vi.spyOn(gateway, "submit").mockImplementation((command) => {
      const { protects: _protects, ...older } = command as { protects?: unknown };
      return gateway.submitUnwatched(older as never);
    });
    const { body } = await node.post(`${race.path}/withdraw`, { participant: 1, reason: "Lame" }, ADMIN);
    submit.mockRestore();
    return () => node.call("DELETE", `/api/admin/inbox/${String(body["inboxId"])}`, ADMIN);
  };
  const endStop = () => node.post(`${STOP}/end`, { seenIndex: 1_000_000 }, ADMIN);
  return { node, race, takesBets, fileNonRunner, endStop };
}

it("stops the race although this node has taken a bet before another one filed the request", async () => {
  const { takesBets, fileNonRunner } = await openRace();
  expect(await takesBets()).toBe(true);
  const retract = await fileNonRunner();
  expect(await takesBets()).toBe(false);
  await retract();
  expect(await takesBets()).toBe(true);
});

it("keeps the race stopped after the end of the emergency stop", async () => {
  const { node, takesBets, fileNonRunner, endStop } = await openRace();
  const retract = await fileNonRunner();
  await node.post(STOP, {}, ADMIN);
  expect(await takesBets()).toBe(false);
  expect((await endStop()).body["changed"]).toBe(true);
  expect(await takesBets()).toBe(false);
  await retract();
  expect(await takesBets()).toBe(true);
});

it("leaves the race to a trader if the request ends during the emergency stop", async () => {
  const { node, race, takesBets, fileNonRunner, endStop } = await openRace();
  const retract = await fileNonRunner();
  expect(await takesBets()).toBe(false);
  await node.post(STOP, {}, ADMIN);
  await retract();
  await endStop();
  expect(await takesBets()).toBe(false);
  await node.post(`/api/games/${race.result}/resume`, {}, ADMIN);
  expect(await takesBets()).toBe(true);
});
