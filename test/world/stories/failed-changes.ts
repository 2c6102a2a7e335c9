import assert from "node:assert/strict";
import { createServer } from "node:net";
import type { Machine } from "../site/machine.ts";
import { expectService, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { mainStory, story } from "../story.ts";
import { within } from "../wait.ts";

const SET_DOMAIN = "settings set DOMAIN=bets.example:9443";
const takePort = (machine: Machine) =>
  machine.does(() => createServer((socket) => socket.destroy()).listen(9443));
const hasRestarted = ({ server }: Machine): boolean => server?.output.includes("restarting") === true;

mainStory(
  "a change that fails on the first machine is withdrawn, and a later machine falls back",
  async () => {
    const site = await Site.open();
    const [own, ...others] = site.machines.map(takePort);
    site.startBetting();
    const refused = await site.first.run(SET_DOMAIN);
    assert.match(refused.output, /withdrawn, because it has failed on node.*caddy does not start/);
    assert.deepEqual([refused.code, site.machines.filter(hasRestarted).length], [1, 1]);
    assert.doesNotMatch(await site.first.must("settings"), /9443/);
    await settle(site);

    for (const other of others) other.close();
    assert.match((await site.first.run(SET_DOMAIN)).output, /holds the change, but it fails on node1: caddy/);
    await expectService(site);
    await site.first.stop();
    await site.first.start();
    await within(30, "check names the machine", async () =>
      (await site.first.run("check")).output.includes("has failed on node1"),
    );
    own?.close();
    await site.first.must(SET_DOMAIN);
    await settle(site);
    await site.audit();
  },
);

story(
  "a change is withdrawn if its first machine falls silent, and the next one skips that machine",
  async () => {
    const site = await Site.open();
    for (const machine of site.machines)
      machine.programs.set("/usr/bin/caddy", async () => machine.cutPower());
    const { code, output } = await site.first.run(SET_DOMAIN);
    assert.match(output, /withdrawn.*has not reported a success/);
    const dead = site.machines.filter(({ isRunning }) => !isRunning);
    assert.deepEqual([code, dead.length], [1, 1]);
    assert.match(await site.first.must("settings set SITE_NAME=Harbour"), /is down, and takes the change/);
    dead[0]?.boot();
    await settle(site);
    await site.audit();
  },
);

story("a later machine whose start hangs falls back", async () => {
  const site = await Site.open({ machines: 2 });
  site.first.programs.set("/usr/bin/caddy", () => new Promise(() => undefined));
  const setting = site.first.run(SET_DOMAIN);
  await site.first.says(/goes back to the last ones that worked: not ready within 120 s: caddy/, 140);
  assert.match((await setting).output, /holds the change, but it fails on node1/);
  await expectService(site);
});
