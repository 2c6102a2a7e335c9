import assert from "node:assert/strict";
import { listAt } from "../list/case.ts";
import { spoil } from "../lives/faults.ts";
import { world } from "../runtime/world.ts";
import { recoverCommand } from "../site/disasters.ts";
import { cut } from "../site/partition.ts";
import { expectService, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

const DRASTIC = /recover|rotate-keys|nobody can bet|Repair the backup storage/;

mainStory("a machine that is cut off says so, keeps its own faults, and is not recovered", async () => {
  const site = await Site.open();
  const [first, , third] = site.three;
  const mend = cut([third], site.others(third));
  await pass(3);
  assert.doesNotMatch((await third.run("check")).output, DRASTIC);
  await first.must("rotate-secrets");
  await within(15, "it knows that the book lives", async () =>
    /is cut off/.test((await third.run("check")).output),
  );
  await pass(5);
  const makeRoom = spoil(third.name, third.disk, "is full");
  const problems = (await listAt(third)).filter(({ isProblem }) => isProblem);
  assert.doesNotMatch(JSON.stringify(problems), DRASTIC);
  const kinds = problems.map(({ kind }) => kind);
  assert.deepEqual(
    [kinds.includes("disk-full"), kinds.includes("no-leader"), kinds.includes("node-silent")],
    [true, true, false],
  );
  makeRoom();

  await third.stop();
  await third.refuses(
    recoverCommand(third),
    1,
    /the cluster is still running.*first revoke their access to the backup storage.*--ignore-signs-of-life/s,
  );
  mend();
  await third.start();
  await settle(site);
  await site.audit();
});

story(
  "next to a living book, rotate-keys --now only warns, and options override the refusals of recover",
  async () => {
    const site = await Site.open();
    const [, , third] = site.three;
    assert.doesNotMatch((await third.run("rotate-keys --now")).output, /Warning/);
    cut([third], site.others(third));
    await within(20, "it knows that the book lives", async () =>
      /is cut off/.test((await third.run("check")).output),
    );
    const { code, output } = await third.run("rotate-keys --now");
    assert.match(`${code} ${output}`, /^0 .*Warning: this machine is cut off/s);
    await third.stop();
    await within(1, "recover ends", () =>
      third.must(`${recoverCommand(third)} --ignore-signs-of-life --discard-missing-entries`),
    );
  },
);

story(
  "once the list has seen the book's silence, neither recover nor the survivor watches again",
  async () => {
    const site = await Site.open();
    const [first, second, third] = site.three;
    for (const machine of [first, second]) machine.cutPower();
    await within(40, "the list names the command", async () =>
      /nobody can bet.*recover --data/s.test((await third.run("check")).output),
    );
    await third.stop();
    const began = world.now;
    await third.must(recoverCommand(third));
    await third.start();
    await within(5, "the survivor has ended the old book", async () =>
      /has just replaced another/.test((await third.run("check")).output),
    );
    assert.ok(world.now - began < 10_000);
  },
);

for (const state of ["hangs", "fails"] as const)
  story(`recover warns and goes on if the store ${state}, and bets do not wait for it`, async () => {
    const site = await Site.open();
    const { first } = site;
    spoil("store", site.store.volume, state);
    for (const machine of site.others(first)) machine.cutPower();
    await within(20, "the list says what it cannot see", async () =>
      /cannot see whether.*recover --data/s.test((await first.run("check")).output),
    );
    await first.stop();
    const { code, output } = await within(12, "recover ends", () => first.run(recoverCommand(first)));
    assert.match(`${code} ${output}`, /^0 Warning: nothing shows whether the book still runs/);
    site.machines = [first];
    first.boot();
    await expectService(site, 10);
  });
