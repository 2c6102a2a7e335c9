import { startSystem } from "@quorumbook/test-support/system";
import { expect, it } from "vitest";
import { findLeader } from "@quorumbook/system";
import { auditNodes } from "../trials/crowd/audit.ts";
import { Bettor } from "../trials/crowd/bettor.ts";
import { noFindings } from "../trials/crowd/checks.ts";
import { House } from "../trials/crowd/house.ts";
import { registerPeople } from "../trials/crowd/register-people.ts";
import { Session } from "../trials/crowd/session.ts";
import { Tally } from "../trials/crowd/tally.ts";
import { waitUntilBack } from "../trials/system/wait-until-back.ts";

it("a bet is on all three nodes exactly once after its leader is killed", async () => {
  const system = await startSystem({ QUORUMBOOK_RATE_LIMIT: "0" });
  system.forbidWarnings();
  const tally = new Tally();
  const admin = await Session.logIn(system.origin, await system.createAdmin("smoke-admin"));
  const { id: gameId } = await new House(admin, tally).openGame({
    question: "Does it hold?",
    category: "virtual",
    outcomes: ["yes", "no"],
  });
  const bettors = (await registerPeople(system.origin, "smoke", 1)).map((one) => new Bettor(one, tally));
  const bet = async (stake: number) => {
    const request = { gameId, outcome: "opt1", stake, odds: 1.5, accept: "any" } as const;
    const decisions = bettors.map((bettor) => bettor.place({ request, hopeless: false }));
    expect(await Promise.all(decisions)).toMatchObject([{ type: "accepted" }]);
  };
  await Promise.all(bettors.map((bettor) => bettor.open()));

  await bet(100);
  const leader = await findLeader(system.control);
  await system.control.act("kill", leader);
  await bet(101);
  await system.control.act("restart", leader);
  await waitUntilBack(system, leader);

  const findings = noFindings();
  expect(await auditNodes(system, bettors, admin, new Map(), findings, () => undefined)).toBe(true);
  expect([findings, tally.faults]).toEqual([noFindings(), []]);
});
