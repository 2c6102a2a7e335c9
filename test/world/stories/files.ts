import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import type { Machine } from "../site/machine.ts";
import { settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { mainStory, story } from "../story.ts";
import { pass } from "../wait.ts";

const DISPOSABLE = [
  "cluster.json",
  "control.token",
  "supervisor.lock",
  "logs/last-start.json",
  "gateway/nodes",
  "node1/brake.json",
  "node1/lookout.json",
];
/** The log and SQLite have tests of their own, and only people read the logs. */
const LEFT_OUT = /\.log$|sqlite|^node1\/(?:log\/|snapshots\/|applied-|committed|lock$)/;

function filesOf(machine: Machine): string[] {
  return machine
    .does(() => readdirSync("data", { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => `${parentPath}/${name}`.replace(/.*?\/data\//, ""))
    .filter((file) => !LEFT_OUT.test(file))
    .toSorted();
}

mainStory("a power cut stops no start, whatever it leaves in the disposable files", async () => {
  const site = await Site.open({ machines: 1 });
  const { first } = site;
  site.startBetting();
  for (const leftover of ["", "\0\0\0\0", '{"supervisor":{"pi', "null"]) {
    await pass(1);
    first.cutPower();
    first.hasPower = true;
    for (const file of DISPOSABLE) first.write(`data/${file}`, leftover);
    await first.refuses("check", 1, /Start the system/);
    await first.start();
  }
  await settle(site);
  await site.audit();
});

story("a start that a damaged file stops names that file", async () => {
  const site = await Site.open({ machines: 1, hasDatabase: false, hasFeed: true });
  const { first } = site;
  await site.grow(1);
  await first.must("rotate-secrets");
  await first.must("join-token");
  await first.stop();
  const silent: string[] = [];
  for (const file of filesOf(first)) {
    const content = first.read(`data/${file}`);
    first.write(`data/${file}`, "");
    const hasStarted = await Promise.race([first.tryStart(), pass(40).then(() => false)]);
    const { output } = first.server!;
    if (!hasStarted && !output.includes(file)) silent.push(`${file}: ${output}`);
    await first.stop();
    first.write(`data/${file}`, content);
  }
  assert.deepEqual(silent, []);
  await first.start();
  await site.audit();
});
