// A machine loses one thing that it needs after the other, and its customers must not have to go elsewhere.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CommandError, projectRoot } from "@quorumbook/system/command";
import { testFetch } from "@quorumbook/test-support";
import { eventually } from "../deployments/checks.ts";
import { runProgram } from "../system/run-program.ts";
import { expectAlerts } from "./alerts.ts";
import { betOn } from "./crowd.ts";
import { HUB, NAME, type Network } from "./network.ts";
import { nodeIdAt } from "./node-id.ts";
import type { Visitor } from "./visitor.ts";

const RECOVERY_MS_MAX = 5_000;
/** A login that has reached the accounts just as they lose the database hangs. The customer then presses again. */
const LOGIN_MS_MAX = 2_000;
const BALANCER = `${HUB}:9081`;

interface Ward {
  readonly folder: string;
  readonly network: Network;
  readonly hosts: readonly string[];
  readonly admin: Visitor;
  readonly customer: Visitor;
  /** Another customer, who logs in. A login ends the browser's earlier session, and so the token of a waiting bet. */
  readonly latecomer: Visitor;
  readonly gameId: number;
  readonly isPatient: boolean;
  readonly say: (line: string) => void;
}

export async function trySickMachines(ward: Ward): Promise<void> {
  const { folder, hosts, network } = ward;
  const [host = "", leader = ""] = hosts;
  const nodeId = await nodeIdAt(leader);
  const lead = () =>
    eventually(`${leader} leads`, () => ward.admin.json(leader, "/api/cluster/leader", { body: { nodeId } }));
  await whileCut(host, [HUB], () => expectService(ward, host, "its way to the database"));
  await expectRecovery(ward);
  await lead();
  await network.runOn(host, "quorumbook cluster kill all");
  await expectService(ward, host, "its node");
  await eventually("an alert", () => expectAlerts(folder, leader, ["QuorumbookMemberSilent"]));
  await network.runOn(host, "quorumbook cluster restart all");
  await expectRecovery(ward);
  await tryBalancer(ward);
  await expectRecovery(ward);
}

function on(host: string, ...command: readonly string[]): Promise<string> {
  return runProgram("nsenter", `--net=/run/netns/${host}`, ...command);
}

/** Packets vanish, but customers still reach the machine. */
async function whileCut(host: string, from: readonly string[], work: () => Promise<void>): Promise<void> {
  await on(host, "iptables", ...`-A INPUT -p tcp -s ${from.join(",")} ! --dport 443 -j DROP`.split(" "));
  await on(host, "iptables", ...`-A OUTPUT -p tcp -d ${from.join(",")} ! --sport 443 -j DROP`.split(" "));
  await work();
  await on(host, "iptables", "-F");
}

async function timed({ isPatient, say }: Ward, what: string, work: Promise<unknown>): Promise<void> {
  const began = performance.now();
  await work;
  const tookMs = performance.now() - began;
  const line = `${what} after ${(tookMs / 1_000).toFixed(1)} s`;
  if (tookMs > RECOVERY_MS_MAX && !isPatient) throw new CommandError(`a recovery timed out: ${line}`);
  say(line);
}

function expectService(ward: Ward, host: string, lost: string): Promise<void> {
  const bet = { body: betOn(ward.gameId, 0), key: randomUUID(), mayLag: true };
  const served = Promise.all([
    eventually("a bet", () => ward.customer.json(host, "/api/bets", bet)),
    eventually("a login", () =>
      ward.latecomer.enter(host, "login", ward.isPatient ? undefined : LOGIN_MS_MAX),
    ),
  ]);
  return timed(ward, `${host} has lost ${lost}: bet and login`, served);
}

/** Each machine answers with its own node and accounts again, so that the next loss is its only one. */
function expectRecovery({ hosts, admin }: Ward): Promise<void> {
  return eventually("three ready nodes", async () => {
    for (const host of hosts)
      for (const port of [8081, 8091]) await on(host, "curl", "-sf", `127.0.0.1:${port}/readyz`);
    const views = await Promise.all(
      hosts.map((host) => admin.json<{ nodeId: string }>(host, "/api/cluster")),
    );
    assert.equal(new Set(views.map(({ nodeId }) => nodeId)).size, hosts.length);
  });
}

/** HAProxy has the manual's backend, but speaks TLS to the machines. */
async function tryBalancer(ward: Ward): Promise<void> {
  const [cut = "", ...others] = ward.hosts.toReversed();
  const manual = readFileSync(join(projectRoot, "docs/operate/balancers.md"), "utf8");
  const backend = /^backend quorumbook\n[^`]*/m.exec(manual)?.[0] ?? "";
  const file = join(ward.folder, "haproxy.cfg");
  writeFileSync(
    file,
    `defaults\nmode http\ntimeout connect 2s\ntimeout client 60s\ntimeout server 60s\n` +
      `frontend front\nbind ${BALANCER}\nhttp-request set-header Host ${NAME}\nhttp-response set-header Machine %si\ndefault_backend quorumbook\n` +
      backend.replaceAll(":8080", `:443 ssl verify none sni str(${NAME}) check-sni ${NAME}`),
  );
  const haproxy = spawn("haproxy", ["-q", "-f", file], { stdio: "inherit" });
  await expectTrafficAt(ward.hosts);
  await whileCut(cut, others, async () => {
    const saysNo = eventually("a failed probe", () =>
      assert.rejects(ward.admin.text(cut, "/api/ready"), /503 no/),
    );
    await timed(ward, `${cut} is cut off: its probe fails`, saysNo);
    await expectTrafficAt(others);
  });
  await expectTrafficAt(ward.hosts);
  haproxy.kill();
}

function expectTrafficAt(hosts: readonly string[]): Promise<void> {
  return eventually(`HAProxy uses ${hosts.join(", ")}`, async () => {
    const answers = await Promise.all(
      Array.from({ length: 9 }, () => testFetch(`http://${BALANCER}/`, { method: "HEAD" })),
    );
    assert.deepEqual(new Set(answers.map(({ headers }) => headers.get("machine"))), new Set(hosts));
  });
}
