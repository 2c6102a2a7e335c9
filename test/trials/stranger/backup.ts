import assert from "node:assert/strict";
import { waitFor } from "@quorumbook/test-support";
import { addSettings, openBucket, settleBet, start } from "./book.ts";
import type { Machine } from "./machine.ts";
import { Person } from "./person.ts";

export async function followBackup(machine: Machine): Promise<void> {
  const page = machine.page("docs/operate/backup.md");
  await machine.enter("existing");
  const first = await start(machine);
  const admin = Person.from(first.output);
  await settleBet(admin);
  await machine.finish(await admin.confirm(machine.launch("quorumbook login")));
  await machine.interrupt(first);

  const { settings, folder, adapt } = await openBucket(machine, "example-backups");
  await machine.run(page.next("backup-key"));
  await machine.run(adapt(page.next("BACKUP_URL")));
  addSettings(machine, settings);
  const book = await start(machine, page.next("quorumbook start"));
  const status = page.next("quorumbook status");
  await waitFor("the backup has the book", async () => /backup: book \d+ s/.test(await machine.run(status)));
  assert.match(await machine.run(adapt(page.next("quorumbook verify"))), /^sound: /m);

  // The storage is lost.
  machine.expectWarnings(
    /storage lacks what/,
    /continuous backup/,
    /lifted the hold/,
    /accepted the backup storage/,
  );
  await machine.run(`sudo rm -r ${folder}/book/*`);
  await settleBet(admin);
  await waitFor("check names the missing storage", async () => {
    const check = machine.launch("quorumbook check");
    await check.ended;
    return check.output.includes("accept-store");
  });
  await machine.run(page.next("lift-hold"));
  await machine.run(page.next("quorumbook check"), { code: 1 });
  await machine.run(page.next("accept-store"));

  // A node says this until its own restart.
  machine.expectWarnings(/has another QUORUMBOOK_BACKUP_URL/);
  await machine.run(page.next("settings set"));
  await machine.run(page.next("accept-store"));

  page.skip("is only named, as a command that has run above", "backup-key", "quorumbook verify");
  await machine.run(page.next("install -d"));
  await machine.finish(await admin.confirm(machine.launch(page.next("quorumbook login"))));
  await machine.run(page.next("quorumbook backup"));
  assert.match(
    await machine.run(`${page.next("quorumbook verify")} ${page.find(/--key backup\.key/)}`),
    /^sound: /m,
  );
  page.skip("is for separate programs", "mkdir", "QUORUMBOOK_AUTH_DATA", "quorumbook verify");
  page.end();
  await settleBet(admin);
  await machine.interrupt(book);
}
