import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { SMTPServer } from "smtp-server";
import { settleBet, start } from "./book.ts";
import type { Machine } from "./machine.ts";
import { Person } from "./person.ts";

export async function followSettings(machine: Machine): Promise<void> {
  const page = machine.page("docs/operate/settings.md");
  await machine.enter("settings");
  await machine.run("echo QUORUMBOOK_ORIGIN=http://127.0.0.1:8080 > quorumbook.env");
  const book = await start(machine);
  const admin = await Person.from(book.output).enter("login");
  const mail = new SMTPServer({ authOptional: true, disabledCommands: ["STARTTLS"] });
  await once(mail.listen(2525, "127.0.0.1"), "listening");

  await machine.run(page.next("quorumbook settings"));
  await machine.run(page.next("SMTP_URL"), { input: "smtp://127.0.0.1:2525\n" });
  assert.match(await machine.run(page.next("quorumbook settings")), /book@bets\.example/);
  await machine.run(page.next("quorumbook check"));
  await machine.run(page.next("settings save"));
  assert.match(readFileSync(machine.file("settings-copy.env"), "utf8"), /SMTP_URL=/);

  page.skip("is only named, in the head of a table", "quorumbook guards");
  await machine.finish(await admin.confirm(machine.launch(page.next("quorumbook login"))));
  await machine.run(page.next("quorumbook guards"));
  await machine.run(page.next("--second-admin all"));
  await machine.run(page.next("--second-admin none"));
  await machine.run(page.next("quorumbook guards"));
  page.end();
  await settleBet(admin);
  await machine.interrupt(book);
}
