import assert from "node:assert/strict";
import type { Machine } from "../site/machine.ts";
import { expectService, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { throwOn } from "../site/throw-on.ts";
import { ask } from "../site/visits.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

/** The leader and one follower meet a bug that the third machine does not have. */
async function haltMajority() {
  const site = await Site.open();
  const [sound] = site.others(await site.leader()) as [Machine];
  const halted = site.others(sound);
  site.startBetting();
  const mend = throwOn(site, halted);
  await expectProbes(halted, 503);
  await expectService(site, 10);
  return { site, sound, halted, mend };
}

async function expectProbes(
  machines: readonly Machine[],
  status: number,
  path = "ready/node",
): Promise<void> {
  for (const { name, url } of machines)
    await within(
      10,
      `${name} answers ${status} at ${path}`,
      async () => (await ask(`${url}/api/${path}`)).status === status,
    );
}

mainStory("two halted nodes keep their votes through a power cut, and every machine takes bets", async () => {
  const { site, sound, halted, mend } = await haltMajority();
  for (const machine of site.machines) machine.cutPower();
  await Promise.all(site.machines.map((machine) => machine.start()));
  await expectService(site, 10);
  await expectProbes(halted, 503);
  await expectProbes([sound], 200);
  await expectProbes(site.machines, 200, "ready");
  const advice = new RegExp(`Install release .* Do not stop or upgrade ${sound.nodeId}`);
  for (const machine of site.machines)
    await within(10, "check gives its advice", async () =>
      assert.match((await machine.run("check")).output, advice),
    );
  assert.match((await sound.run("set-aside")).output, /cannot be quarantined/);
  await site.audit();
  mend();
  await settle(site);
  await site.audit();
});

story("halted nodes answer nothing from their books, and go on from the leader's snapshot", async () => {
  const { site, sound, halted } = await haltMajority();
  sound.cutPower();
  await pass(10);
  await expectProbes(halted, 503, "games");
  for (const machine of halted) assert.match((await machine.run("check")).output, /Nobody can bet until/);
  await sound.start();
  await expectService(site, 10);
  await sound.must("snapshot");
  await expectProbes(halted, 200);
  sound.cutPower();
  await expectService(site, 10, halted);
  await site.audit();
});

story("halted nodes keep their votes through a rotation of the secrets", async () => {
  const { site, sound, mend } = await haltMajority();
  const rotation = sound.launch("rotate-secrets");
  for (let look = 0; look < 4; look++) {
    await expectService(site, 10);
    await pass(5);
  }
  mend();
  await settle(site);
  await within(60, "the rotation ends", () => rotation.code === 0);
  await site.audit();
});
