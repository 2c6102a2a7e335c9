import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { CommandError, projectRoot } from "@quorumbook/system/command";
import { eventually } from "../deployments/checks.ts";
import { expectAlerts } from "./alerts.ts";
import { type Cluster, expectBackup } from "./backup.ts";
import { betOn, Crowd, newCustomer } from "./crowd.ts";
import { HUB, Network } from "./network.ts";
import { nodeIdAt } from "./node-id.ts";
import { ACME_URL, rootFileIn, type Source, startAuthority, startDatabase, startSource } from "./services.ts";
import { expectNewReceiptKey, handleTheft, receiptKeys, rotateUnderLoad } from "./rotations.ts";
import { trySickMachines } from "./sick-machines.ts";
import { Visitor } from "./visitor.ts";

const FIRST = ["10.0.0.1", "10.0.0.2", "10.0.0.3"] as const;
/** Each dead machine, and its successor. The second takes the address of the dead one. */
const TURNS = [
  ["10.0.0.1", "10.0.0.4"],
  ["10.0.0.2", "10.0.0.2"],
] as const;
const COMMANDS_MAX = 3;
const CUSTOMERS_MS_MAX = 5_000;
const DUTIES_MS_MAX = 60_000;

interface Stage {
  readonly network: Network;
  readonly source: Source;
  readonly admin: Visitor;
  readonly gameId: number;
}

/** @param isPatient whether a slow recovery passes. @throws if anything does not hold */
export async function runCluster(
  folder: string,
  isPatient: boolean,
  say: (line: string) => void,
): Promise<void> {
  const network = await Network.open(folder, { SSL_CERT_FILE: rootFileIn(folder) });
  network.pointNameAt(FIRST[0]);
  const [database, ca, source] = await Promise.all([startDatabase(), startAuthority(folder), startSource()]);
  source.addMatch();
  // Only the first machine is told where the trial's services are. The others learn it by joining.
  await network.boot(FIRST[0], manualFor(FIRST[0]).replace(HUB, database.address), {
    QUORUMBOOK_ACME_URL: ACME_URL,
    QUORUMBOOK_OPENFOOTBALL_URL: source.url,
    QUORUMBOOK_RATE_LIMIT: "0",
    QUORUMBOOK_REGISTRATION: "open",
    QUORUMBOOK_RULES: "{}",
    // The trial's admin has no passkey, and an operator's book has no feed by default.
    QUORUMBOOK_ADMIN_SECOND_FACTOR: "0",
    QUORUMBOOK_FEEDS: "openfootball:en.1",
  });
  for (const host of FIRST.slice(1)) await network.boot(host, manualFor(host));
  for (const host of FIRST) {
    assert.ok(network.commandsOn(host).length <= COMMANDS_MAX);
    say(`${host}: ${network.commandsOn(host).join(", ")}`);
  }

  const [, username = "", password = ""] =
    /admin: (\S+), password: (\S+)/.exec(network.output(FIRST[0])) ?? [];
  const admin = new Visitor(ca, { username, password });
  await expectThreeVoters(network, admin);
  await admin.enter(FIRST[2], "login");
  const game = { question: "Does it last?", category: "real", outcomes: ["Yes", "No"] };
  const { id: gameId } = await admin.json<{ id: number }>(FIRST[2], "/api/games", { body: game });
  const stage = { network, source, admin, gameId };
  const records = network.hosts;
  const crowd = await Crowd.start(ca, records, gameId);
  for (const host of FIRST) await eventually(`no alert at ${host}`, () => expectAlerts(folder, host, []));
  const customer = await newCustomer(ca, FIRST[0], "regular");
  const latecomer = await newCustomer(ca, FIRST[0], "latecomer");
  await trySickMachines({
    folder,
    network,
    hosts: FIRST,
    admin,
    customer,
    latecomer,
    gameId,
    isPatient,
    say,
  });

  for (const [dead, successor] of TURNS) {
    const others = network.hosts.filter((host) => host !== dead);
    const [member = ""] = others;
    network.pointNameAt(member);
    // Their sessions begin at the machine that dies.
    const customers = await Promise.all(
      others.map(async (host) => ({
        host,
        visitor: await newCustomer(ca, dead, `guest-${randomUUID().slice(0, 8)}`),
      })),
    );
    await giveAllDuties(stage, dead);
    const team = source.addMatch();
    const keysBefore = await keyIdsAt(member, admin);
    const receiptKeysBefore = await receiptKeys(network, admin);
    const began = performance.now();
    await network.cutPower(dead);
    const since = (): number => performance.now() - began;
    const [customersMs, feedMs, backupMs] = await Promise.all([
      Promise.all(customers.map(({ host, visitor }) => expectService(host, visitor, gameId))).then(since),
      expectMatch(member, admin, team).then(since),
      expectBackup(others, admin, since).then(since),
    ]);
    const figures = `page, refresh, login and bet after ${seconds(customersMs)}, feed after ${seconds(feedMs)}, backup after ${seconds(backupMs)}`;
    const isSlow = customersMs > CUSTOMERS_MS_MAX || Math.max(feedMs, backupMs) > DUTIES_MS_MAX;
    if (isSlow && !isPatient) throw new CommandError(`the loss of ${dead} timed out: ${figures}`);
    say(`${dead} is dead: ${figures}`);

    const script = manualFor("10.0.0.4")
      .replace(`ssh ${FIRST[1]}`, `ssh ${member}`)
      .replace(`--replace ${FIRST[0]}`, `--replace ${dead}`);
    // The last one runs what systemd would.
    const unit = `eval "$(quorumbook service | sed -n 's/^ExecStart=//p')"`;
    await network.boot(
      successor,
      dead === FIRST[1] ? script.replace("quorumbook start", () => unit) : script,
    );
    await expectThreeVoters(network, admin);
    await eventually("a new signing key", async () => {
      assert.ok((await keyIdsAt(successor, admin)).some((id) => !keysBefore.includes(id)));
    });
    // The removal also rotates the certificates. Machines can connect again only once both have the new ones.
    await expectNewReceiptKey(network, admin, receiptKeysBefore);
    records.splice(records.indexOf(dead), 1, successor);
    say(`${successor} has replaced it after ${seconds(since())}`);
  }
  await expectOneCertificate(network, admin);
  const scene = { network, crowd, admin, database, ca, isPatient, say };
  const stolen = await rotateUnderLoad(scene);
  records.splice(records.indexOf(stolen), 1);
  await handleTheft(scene, stolen);
  await expectThreeVoters(network, admin);
  say(
    `all three machines have each of the ${await crowd.audit(network.hosts)} acknowledged bets, and no other`,
  );
}

function manualFor(host: string): string {
  const page = readFileSync(join(projectRoot, "docs/operate/cluster.md"), "utf8");
  const script = page.split(`\`\`\`sh\n# run on ${host}\n`)[1]?.split("```")[0];
  if (script === undefined) throw new CommandError(`docs/operate/cluster.md has no commands for ${host}`);
  return script;
}

/** Each machine has its certificate for the name, sees three voters, and speaks TLS to the others. */
async function expectThreeVoters(network: Network, visitor: Visitor): Promise<void> {
  for (const host of network.hosts) {
    await eventually(`three voters at ${host}`, async () => {
      const cluster = await visitor.json<Cluster>(host, "/api/cluster");
      assert.deepEqual(cluster.nodes.map(({ role }) => role).sort(), ["follower", "follower", "leader"]);
      for (const port of [8100, 8101]) assert.equal(await nodeIdAt(host, port), cluster.nodeId);
    });
  }
}

/** The machine that has ordered it is dead by now. */
async function expectOneCertificate(network: Network, visitor: Visitor): Promise<void> {
  const read = "cat data/caddy/certificates/*/*/*.crt";
  const ordered = await network.runOn(FIRST[0], read);
  for (const host of network.hosts) {
    await visitor.text(host, "/");
    assert.equal(await network.runOn(host, read), ordered);
  }
}

/** The worst machine to lose leads, and so has the feeds and the backup. */
async function giveAllDuties({ admin, source }: Stage, host: string): Promise<void> {
  const nodeId = await nodeIdAt(host);
  await eventually(`${host} leads, and runs the feeds`, async () => {
    // The feeds take seconds to follow, and an election may move the lead meanwhile.
    await admin.json(host, "/api/cluster/leader", { body: { nodeId } });
    assert.equal(source.lastAsker, host);
  });
}

async function expectService(host: string, visitor: Visitor, gameId: number): Promise<void> {
  const bet = { body: betOn(gameId, 0), key: randomUUID(), mayLag: true };
  await eventually("the page", async () => assert.match(await visitor.text(host, "/"), /<html/));
  await eventually("a refresh", () => visitor.enter(host, "refresh"));
  await eventually("a login", () => visitor.enter(host, "login"));
  await eventually("a bet", () => visitor.json(host, "/api/bets", bet));
}

function expectMatch(host: string, visitor: Visitor, team: string): Promise<void> {
  return eventually("the feed's new match", async () =>
    assert.match(await visitor.text(host, "/api/fixtures"), new RegExp(team)),
  );
}

async function keyIdsAt(host: string, visitor: Visitor): Promise<string[]> {
  const { keys } = await visitor.json<{ keys: { kid: string }[] }>(host, "/api/auth/.well-known/jwks.json");
  return keys.map(({ kid }) => kid);
}

function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}
