import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { forgetIndexes } from "@quorumbook/test-support";
import { eventually } from "../deployments/checks.ts";
import { type Cluster, expectBackup } from "../machines/backup.ts";
import { Network } from "../machines/network.ts";
import { Visitor } from "../machines/visitor.ts";
import { Customers } from "./customers.ts";
import {
  DATABASE_URL,
  expectOneCluster,
  foundAgain,
  HOSTS,
  OWN_FOLDERS,
  setUpDatabases,
} from "./databases.ts";

const CUSTOMERS_MS_MAX = 20_000;
const [FIRST, SECOND] = HOSTS;
const NEW_SITE = "10.0.0.4";
const ADMIN = { username: "chief", password: "a quiet harbour at dawn" };
const SETTINGS = {
  QUORUMBOOK_ADMIN: `${ADMIN.username}:${ADMIN.password}`,
  QUORUMBOOK_RATE_LIMIT: "0",
  QUORUMBOOK_REGISTRATION: "open",
  QUORUMBOOK_RULES: "{}",
};
/** Like a service, it gets a session of its own. */
const START = "setsid --wait quorumbook start --host 0.0.0.0";
const READY = "Quorumbook is ready";
/** Nothing makes the book wait for the database of its machine. */
const BOOT = `${OWN_FOLDERS}\nsystemctl start mariadb &\n${START} &\nsleep infinity & wait`;

/** @param isPatient whether a slow recovery passes. @throws if anything does not hold */
export async function runGalera(
  folder: string,
  isPatient: boolean,
  say: (line: string) => void,
): Promise<void> {
  const network = await Network.open(folder, SETTINGS);
  network.pointNameAt(FIRST);
  await setUpDatabases(network, folder);
  say("three servers are one Galera cluster");
  const [admin, customers] = [new Visitor(undefined, ADMIN), new Customers()];
  const gameId = await startBook(network, admin);

  for (const dead of HOSTS) {
    const others = HOSTS.filter((host) => host !== dead);
    const [member = FIRST] = others;
    const regulars = await Promise.all(
      others.map(async (host) => ({
        host,
        regular: await eventually("a sign-up", () => customers.signUp(dead)),
      })),
    );
    const tookMs = await customers.arriveDuring(HOSTS, async () => {
      const began = performance.now();
      await network.cutPower(dead);
      await Promise.all(regulars.map(({ host, regular }) => customers.expectService(host, regular, gameId)));
      return performance.now() - began;
    });
    say(`without ${dead}: renewal, login, sign-up and bet after ${(tookMs / 1000).toFixed(1)} s`);
    assert.ok(isPatient || tookMs < CUSTOMERS_MS_MAX);
    await customers.expectSessions(member);
    await expectReported(admin, member, [dead]);
    await restorePower(network, [dead]);
    await expectReported(admin, dead, []);
  }

  await customers.arriveDuring(HOSTS, () => cutAllPower(network));
  await restorePower(network, HOSTS);
  await customers.expectSessions(FIRST);
  say("after all three had lost their power, they went on by themselves");

  await cutAllPower(network);
  for (const host of [FIRST, SECOND]) await network.restorePower(host, BOOT);
  for (const host of network.hosts)
    await eventually("a waiting server", () => network.runOn(host, "test -e /run/mysqld/service"));
  await foundAgain(network);
  await customers.expectSessions(SECOND);
  say("two of three went on after the manual's commands");

  const began = performance.now();
  await expectBackup(network.hosts, admin, () => performance.now() - began);
  await cutAllPower(network);
  forgetIndexes();
  const restore = `quorumbook restore /mnt/backup --key ../${FIRST}-dead/backup.key --no-start --without-settings`;
  await network.boot(NEW_SITE, `${restore}\n${START}`, {
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_REGISTRATION: "invited",
  });
  await customers.expectAccounts(NEW_SITE);
  say(`no session was lost, and the restored book has all ${customers.count} accounts`);
}

/** @returns the id of an open game */
async function startBook(network: Network, admin: Visitor): Promise<number> {
  const init = `DATABASE_URL='${DATABASE_URL}' quorumbook init --cluster ${FIRST} --kind club --no-recommended --feeds none --backup /mnt/backup --yes`;
  for (const host of HOSTS) {
    const enter = host === FIRST ? init : `ssh ${FIRST} quorumbook join-token | quorumbook join`;
    await network.runOn(host, `${enter}\n${START} >>"$HOME.log" 2>&1 &`);
    await network.untilSaid(host, READY);
  }
  await eventually("three voters", async () => {
    const { nodes } = await admin.json<Cluster>(FIRST, "/api/cluster");
    assert.deepEqual(nodes.map(({ role }) => role).sort(), ["follower", "follower", "leader"]);
  });
  await eventually("the admin's login", () => admin.enter(FIRST, "login"));
  const call = {
    body: { question: "Does it last?", category: "real", outcomes: ["Yes", "No"] },
    key: randomUUID(),
  };
  return (await eventually("a game", () => admin.json<{ id: number }>(FIRST, "/api/games", call))).id;
}

async function cutAllPower(network: Network): Promise<void> {
  await Promise.all(network.hosts.map((host) => network.cutPower(host)));
}

async function restorePower(network: Network, hosts: readonly string[]): Promise<void> {
  for (const host of hosts) await network.restorePower(host, BOOT);
  for (const host of hosts) await network.untilSaid(host, READY);
  await expectOneCluster(network);
}

/** `check` names the databases of just these machines. */
async function expectReported(admin: Visitor, host: string, dead: readonly string[]): Promise<void> {
  await eventually("the admin's renewal", () => admin.enter(host, "refresh"));
  await eventually("the check", async () => {
    const said = await admin.text(host, "/api/cluster/check");
    assert.deepEqual(
      HOSTS.filter((one) => said.includes(`database server ${one}`)),
      dead,
    );
  });
}
