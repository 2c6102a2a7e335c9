import assert from "node:assert/strict";
import { connect } from "node:net";
import { spoil } from "../lives/faults.ts";
import { expectService, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { Database } from "../stand-ins/database.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

const PORTS = { auth: 8081, node: 8091 };

mainStory("a restart does not wait for a connection that is silent, or has sent half a request", async () => {
  const site = await Site.open({ machines: 1 });
  const { first } = site;
  for (const port of Object.values(PORTS))
    for (const sent of ["", "GET /readyz HTTP/1.1\r\n"]) first.does(() => connect(port).write(sent));
  await within(30, "both restart", () => first.must("settings set SITE_NAME=Harbour BACKUP_DAYS=12"));
  assert.doesNotMatch(first.server!.output, /did not stop/);
  await expectService(site, 5);
});

story("a restart does not wait for an auth-server that is still waiting for its database", async () => {
  const site = await Site.open({ machines: 1 });
  const { first, database } = site;
  await first.must("settings set SITE_NAME=Harbour");
  await first.stop();
  const successor = new Database("successor");
  successor.file = database.dump();
  database.hasPower = false;
  await first.start();
  await within(30, "the database moves", () =>
    first.must("settings set DATABASE_URL", { input: `${successor.url()}\n` }),
  );
  // The old database returns, and the run that waited for it must not disturb the new one.
  database.hasPower = true;
  await pass(15);
  database.hasPower = false;
  assert.doesNotMatch(first.server!.output, /crashed|did not stop/);
  await expectService(site, 5);
});

story("a restart kills a node whose stop hangs on its disk", async () => {
  const site = await Site.open({ machines: 1 });
  const { first } = site;
  site.startBetting();
  const mend = spoil(first.name, first.disk, "hangs");
  await pass(2);
  first.launch("cluster restart node1");
  await first.says(/node1 crashed \(killed\)/, 20);
  mend();
  await settle(site);
  await site.audit();
});
