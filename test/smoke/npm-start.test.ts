// The other tests start the programs themselves. This one goes through npm, as the user of a fresh clone does.
import { testFetch } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { expect, it } from "vitest";
import { betOn, place, World } from "../integration/acceptance/support/people.ts";
import { WITH_ADMIN } from "../integration/acceptance/support/system.ts";

it("npm start serves the page, takes a bet, and ends all its processes on SIGTERM", async () => {
  const settings = { ...WITH_ADMIN, QUORUMBOOK_NODES: "1" };
  const system = await newSystem({ settings });
  system.forbidWarnings();
  await system.startByNpm(["--fresh"]);

  expect(await (await testFetch(system.origin)).text()).toContain('<script type="module"');
  const world = await World.of(system);
  const bet = await place(await world.bettor(), betOn(await world.game(), "opt1", 100));
  expect(bet).toMatchObject({ bet: { stake: 100 } });

  expect(system.program.output).toContain("npm run ");

  // These are npm, and the one process of a book with one node.
  expect(system.program.processes().length).toBeGreaterThanOrEqual(2);
  expect(await system.stop()).toEqual({ exitCode: 0, leftBehind: [] });
});
