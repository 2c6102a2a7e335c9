import assert from "node:assert/strict";
import { Program } from "@quorumbook/test-support";
import { addSettings, answering, expectHttps, invitation, settleBet, start } from "./book.ts";
import { ADDRESS, type Machine } from "./machine.ts";
import type { Page } from "./page.ts";
import { Person } from "./person.ts";

export async function followInstall(machine: Machine): Promise<void> {
  const page = machine.page("docs/operate/install.md");
  await withDomain(machine, page);
  await withoutNode(machine, page);
  await withMariaDb(machine, page);
  await fromThreeNodes(machine, page);
  page.skip("is only named, in the section on other systems", "quorumbook service", "npm test", "npm start");
  page.end();
}

async function withDomain(machine: Machine, page: Page): Promise<void> {
  await machine.enter("quorumbook");
  await machine.run(page.next("npm pack"), { isOnline: true });
  await machine.run(page.next("npm install --global"));
  await machine.run(page.next("setcap"));
  await machine.enter("book");
  const answers = [
    [/should reach/, "computer"],
    [/matches come from/, "none"],
    [/backup/, "/backups/install"],
  ] as const;
  await machine.finish(answering(machine, page.next("quorumbook init"), answers));
  const book = await start(machine, page.next("--domain"));
  await expectHttps(machine, book, "bets.example");
  const admin = Person.from(book.output);
  await settleBet(admin, await invitation(admin));
  await machine.run(page.next("quorumbook service"));
  page.skip("needs systemd", "systemctl enable");
  await machine.run(page.next("quorumbook check"));
  await machine.interrupt(book);
  machine.checkLogs();
}

async function withoutNode(machine: Machine, page: Page): Promise<void> {
  await machine.enter("quorumbook");
  await machine.run(page.next("npm run download"), { isOnline: true });
  page.skip("needs the Internet", "apt-get install libatomic1");
  await machine.run(page.next("tar"));
  await machine.run(page.next("ln"));

  await machine.enter("plain");
  // The shell waits only so that the trial can see the end.
  const book = machine.launch(`${page.next("nohup")} trap 'kill $!' TERM; wait; wait`);
  await book.ready();
  await settleBet(Person.from(book.output));
  await book.stop();
  await machine.finish(book);
  page.skip("needs systemd", "systemctl disable");
  const onNetwork = await start(machine, page.next("--host"));
  machine.expectWarnings(/credit themselves|plain HTTP/);
  await machine.interrupt(onNetwork);
  machine.checkLogs();
}

async function withMariaDb(machine: Machine, page: Page): Promise<void> {
  const options = "--no-defaults --datadir=/srv/mysql --user=mysql";
  await machine.run(`sudo mariadb-install-db ${options} >/dev/null && sudo install -d -o mysql /run/mysqld`);
  const words = `${options} --skip-name-resolve --bind-address=${ADDRESS} --socket=/run/mysqld/mysqld.sock`;
  const server = new Program(["chroot", machine.file("/"), "mariadbd", ...words.split(" ")]);
  await server.says("ready for connections");
  await machine.run("sudo mariadb", { input: page.next("create database") });

  await machine.enter("mariadb");
  await machine.run("touch quorumbook.env");
  const url = page.find(/(?<=DATABASE_URL=)mysql:[^`]+/);
  addSettings(machine, { DATABASE_URL: url, QUORUMBOOK_NODES: "1" });
  machine.expectWarnings(/\?tls=off/, /the keys that verify tokens/);
  const refused = machine.launchInTerminal("quorumbook start");
  await refused.says("or ?tls=off on a private network");
  await machine.interrupt(refused);

  await machine.run(`sed -i 's/^DATABASE_URL=.*/&${page.find(/\?tls=off/)}/' quorumbook.env`);
  const book = await start(machine);
  await settleBet(Person.from(book.output));
  assert.match(await machine.run("sudo mariadb -e 'select username from quorumbook.users'"), /customer/);
  await machine.run(`${page.next("cluster kill")} leader && quorumbook cluster restart all`);
  await machine.interrupt(book);
  await server.stop();
  machine.checkLogs();
}

async function fromThreeNodes(machine: Machine, page: Page): Promise<void> {
  await machine.enter("three");
  const three = await start(machine);
  const admin = Person.from(three.output);
  await settleBet(admin);
  await machine.run(page.next("cluster shrink"));
  await machine.interrupt(three);
  const one = await start(machine);
  await machine.run(page.next("cluster join"));
  await settleBet(admin);
  await machine.interrupt(one);
}
