import assert from "node:assert/strict";
import { answering, expectHttps, start } from "./book.ts";
import type { Machine } from "./machine.ts";
import { Person } from "./person.ts";

const ORIGIN = "https://bets.example";
/** The second admin has a login of their own on the command line. */
const AS_BOB = "XDG_CONFIG_HOME=~/bob";

export async function followOperator(machine: Machine): Promise<void> {
  const page = machine.page("docs/start/operator.md");
  await machine.enter("sportsbook");
  await machine.finish(answering(machine, page.next("quorumbook init"), []));
  const book = await start(machine, page.next("quorumbook start"));
  await expectHttps(machine, book, "bets.example");

  const admin = await Person.from(book.output).enter("login");
  await admin.addPasskey(ORIGIN);
  await machine.finish(await admin.confirm(machine.launch(page.next("quorumbook login"))));
  const bob = Person.from(await machine.run(page.next("create-admin").replace("NAME", "bob")), "bob");
  await (await bob.enter("login")).addPasskey(ORIGIN);
  await machine.finish(await bob.confirm(machine.launch(`${AS_BOB} quorumbook login`)));
  await machine.run(page.next("--role trader").replace("NAME", "tina"));
  await machine.run(page.next("create-key").replace("NAME", "admin"));
  await machine.run(page.next("quorumbook settings"));

  const together = async (command: string): Promise<void> => {
    const approval = /--approval (\S+)/.exec(await machine.run(command, { code: 1 }))?.[1];
    await machine.run(`${AS_BOB} quorumbook approve ${approval} --yes`);
  };
  const customer = await new Person("carol").enter("register");
  await machine.run("quorumbook customer verify carol --reason Passport");
  await together("quorumbook payment enter deposit carol 50.00 --reference bank-1");
  await machine.run(`quorumbook game open "Will it rain?" Yes No`);
  const bet = await customer.bet(1);
  await machine.run("quorumbook game close 1");
  await together("quorumbook game settle 1 Yes --yes");
  await customer.expectWin(bet);
  assert.match(await machine.run(page.next("quorumbook report")), /10\.00/);
  page.end();
  await machine.interrupt(book);
}
