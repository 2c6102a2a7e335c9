// @module-tag slow
// A stopped book of an old release reaches the newest version without a command.
import { BOOK_VERSION } from "@quorumbook/betting-core";
import { PREVIOUS_BOOK_VERSION, UPGRADE_DELAY_MS } from "@quorumbook/betting-core/internal";
import type { Balance } from "@quorumbook/client";
import { assertNo, Clock, waitFor } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { storedText } from "../../released/releases.ts";
import { bet, openSite, STAKE } from "../../released/samples/play.ts";
import { DATA_FILE, type Samples, unpackSample } from "../../released/samples/sample.ts";

test.each([
  [1, "0.1.0-a43b6c0"],
  [5, "0.4.0"],
])("a book of version %i, which %s wrote, has its week", { timeout: 300_000 }, async (_, release) => {
  const site = await openSite(builtProgram("main"));
  onTestFinished(() => site.close());
  unpackSample((JSON.parse(storedText(release, DATA_FILE)) as Samples)["log"]!, site.folder);
  const clock = new Clock(site.folder);
  Object.assign(site.env, { NODE_OPTIONS: clock.flag, QUORUMBOOK_CLOCK_WAIT: "0" });
  const balance = async () => {
    const token = (site.tokens["ann"] = await site.signIn("ann", "login"));
    return (await site.call<Balance>("GET /api/balance?consistency=linearizable", token)).balance;
  };

  const system = await site.start();
  await system.says(
    new RegExp(`is at version ${PREVIOUS_BOOK_VERSION}.*goes to version ${BOOK_VERSION} at `),
  );
  const before = await balance();
  await bet(site, "ann");
  await site.stop();

  clock.set(UPGRADE_DELAY_MS);
  await site.start();
  await waitFor("the book is upgraded", async () =>
    (await site.run(["status"])).includes(`the book is at version ${BOOK_VERSION}\n`),
  );
  await balance();
  await bet(site, "ann");
  const after = await balance();
  assertNo("lost or doubled write", () => expect(after).toBe(before - 2 * STAKE));
});
