import assert from "node:assert/strict";
import type { Kind } from "@quorumbook/server-kit";
import type { NODE_CASES } from "../../../packages/node-server/test/support/list-cases.ts";
import { ADVICE_CASES } from "../list/advice-cases.ts";
import { BACKUP_CASES } from "../list/backup-cases.ts";
import { type Case, listAt, playCase } from "../list/case.ts";
import { MACHINE_CASES } from "../list/machine-cases.ts";
import { ROLLBACK_CASES } from "../list/rollback-cases.ts";
import { Site } from "../site/site.ts";
import { ask } from "../site/visits.ts";
import { mainStory, story } from "../story.ts";
import { within } from "../wait.ts";

/** Every kind of item needs a case: here, or among those of a single node. auth-server's galera.test.ts has that of a database server. */
const CASES: Record<Exclude<Kind, keyof typeof NODE_CASES | "database-server">, Case> = {
  ...MACHINE_CASES,
  ...BACKUP_CASES,
  ...ROLLBACK_CASES,
  ...ADVICE_CASES,
};

for (const [shared, entries] of Map.groupBy(Object.entries(CASES), ([, one]) => one)) {
  const kinds = entries.map(([kind]) => kind);
  story(`the list helps with ${kinds.join(", ")}`, () => playCase(kinds, shared));
}

story("the list helps with one of three nodes on one machine", () =>
  playCase(["node-silent"], {
    site: { settings: { QUORUMBOOK_NODES: "3" } },
    says: /cluster restart node3/,
    async cause({ first }) {
      await first.must("cluster kill node3");
      return (command) => first.must(command);
    },
  }),
);

mainStory("the list hides dismissed advice, also in an outage, and never hides a fault", async () => {
  const site = await Site.open({ machines: 1 });
  const { first, database } = site;
  const kinds = async () => (await listAt(first)).map(({ kind }) => kind);
  await first.must(`dismiss ${(await kinds()).join(" ")}`);
  assert.match(await first.must("check"), /^Dismissed: .*\n\nAll is well/);
  assert.doesNotMatch((await ask(`${first.url}/api/auth/site`)).text, /second admin/);

  await first.must("dismiss no-terms --undo");
  assert.deepEqual(await kinds(), ["no-terms"]);
  await first.refuses("dismiss no-database", 1, /no advice called/);

  database.isStopped = true;
  const urgent = (await kinds()).filter((kind) => kind !== "backup-fails");
  assert.deepEqual(urgent, ["no-database", "accounts-unchecked", "no-terms"]);
  await first.refuses("check", 1, /Problems: \d\. Not everything could be checked\.\n/);
});

story("the list explains a failed start, and a healthy start and stop warn of nothing", async () => {
  const { first } = await Site.open({ machines: 1 });
  await first.stop();
  assert.doesNotMatch(await first.must("logs"), /transfer of leadership|cannot back up/);
  await first.refuses("start", 78, /QUORUMBOOK_NODES/, { env: { QUORUMBOOK_NODES: "3" } });
  await first.refuses("check", 1, /a wrong setting.*QUORUMBOOK_NODES is 3/s);
  await first.start();
  await first.stop();
  assert.doesNotMatch((await first.run("check")).output, /last start/);
});

story("the list leads from a lost majority to a leader", async () => {
  const [first, second, third] = (await Site.open()).three;
  first.kill();
  second.kill();
  const recover = await within(60, "the list names the command", async () => {
    const { output } = await third.run("check");
    return /recover --data .*/.exec(output)?.[0] ?? assert.fail(output);
  });
  await third.stop();
  await third.must(recover);
  await third.start();
  await within(60, "the survivor leads", async () => assert.match(await third.must("status"), / leads term/));
});
