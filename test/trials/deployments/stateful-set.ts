// deploy/container/kubernetes.yaml: three pods form a cluster, and go through the losses that the manual describes.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { forgetIndexes } from "@quorumbook/test-support";
import { nodeIdAt } from "../machines/node-id.ts";
import type { Credentials } from "../machines/visitor.ts";
import { eventually, succeed } from "./checks.ts";
import { commandOf, expectOutput, foundBook, settingsFrom } from "./containers-page.ts";
import { deployText, mariadbImage, selfSigned } from "./images.ts";
import { Kubelet } from "./kubelet.ts";
import { DATABASE } from "./kubernetes.ts";
import { People } from "./people.ts";
import type { Site } from "./site.ts";

type Pods = readonly [Pod, Pod, Pod];

export async function tryStatefulSet(site: Site): Promise<void> {
  const certificate = await selfSigned(site, "mariadb.databases");
  await site.start("mariadb.databases", "10.244.0.200", mariadbImage(DATABASE, certificate));
  site.write("objects/book-database/ca.crt", readFileSync(`${certificate}/quorumbook.crt`, "utf8"));
  const example = deployText("container/settings.env.example").replaceAll(/^#(?=\w+=)/gm, "");
  for (const [name, value] of Object.entries(await settingsFrom(site, example)))
    site.write(`objects/book/${name}`, value);
  const secret = newJoinSecret(site);
  const pods: Pods = [new Pod(site, 0), new Pod(site, 1), new Pod(site, 2)];
  for (const pod of pods) await pod.start();
  await expectOutput(site, "mariadb.databases", "ready for connections");

  const admin = await foundBook(site, "kubectl", pods[0].host);
  const people = new People(admin);
  await expectCluster(pods, people);
  for (const { host } of pods)
    assert.equal(
      await site.exec(host, `grep -rlF '${secret}' . || grep DATABASE_URL quorumbook.env || true`),
      "",
    );
  await loseFirstDisk(site, pods, people);
  await removeMachine(site, pods, people, admin);
  await loseAllDisks(site, pods, people);
}

async function loseFirstDisk(site: Site, pods: Pods, people: People): Promise<void> {
  const [first, second] = pods;
  const oldId = await nodeIdAt(first.address);
  await site.setCable(first.address, "down");
  await first.loseDisk();
  await first.startWithoutBook();
  await people.betAt(second.address);
  // The majority now depends on a member that has a new IP address.
  await second.move();
  await people.betAt(second.address);
  assert.deepEqual(readdirSync(first.disk), []);

  await site.setCable(first.address, "up");
  await expectOutput(site, first.host, `in place of ${oldId}`);
  await expectCluster(pods, people);
  assert.notEqual(await nodeIdAt(first.address), oldId);
  for (const { host } of pods) await expectOutput(site, host, "has taken new secrets");
}

async function removeMachine(
  site: Site,
  pods: Pods,
  people: People,
  { username, password }: Credentials,
): Promise<void> {
  const [, member, removed] = pods;
  const id = await nodeIdAt(removed.address);
  const remove = () =>
    site.exec(
      member.host,
      `QUORUMBOOK_USER=${username} QUORUMBOOK_PASSWORD='${password}' quorumbook members remove ${id}`,
    );
  // For four seconds after new secrets, the members replace their connections. The command does not repeat a request
  // whose answer was lost.
  await remove().catch(async (error: unknown) => {
    if (!/outcome_unknown|outcome of the request is unknown/.test(String(error))) throw error;
    await eventually(`the removal of ${id}`, () => assert.rejects(remove, /There is no member/));
  });
  await removed.loseDisk();
  await removed.start();
  // The id shows that the loss of the first disk had not ended the secret already.
  await expectOutput(site, removed.host, `QUORUMBOOK_JOIN_SECRET was revoked when ${id} was removed`);
  await assert.rejects(site.exec(removed.host, commandOf("kubectl", "init")), /has a book already/);

  await site.exec(member.host, `echo '${newJoinSecret(site)}' | ${commandOf("kubectl", "settings")}`);
  await removed.move();
  await expectCluster(pods, people);
}

async function loseAllDisks(site: Site, pods: Pods, people: People): Promise<void> {
  await people.untilBackedUp(pods.map(({ address }) => address));
  await Promise.all(pods.map((pod) => pod.loseDisk()));
  forgetIndexes();
  for (const pod of pods) await pod.startWithoutBook();
  const key = readFileSync(`${site.folder("home")}/backup.key`, "utf8");
  await site.exec(pods[0].host, `echo '${key}' >/dev/shm/backup.key`);
  for (const verb of ["restore", "init", "rotate-keys"])
    await site.exec(pods[0].host, commandOf("kubectl", verb));
  await expectCluster(pods, people);
}

/** Each pod passes its probe, sees three voters and nobody else, and has every bet. */
async function expectCluster(pods: Pods, people: People): Promise<void> {
  for (const { address } of pods) {
    await succeed(`http://${address}:8080/api/ready/node`);
    await people.betAt(address);
    await eventually(`three voters at ${address}`, async () => {
      const nodes = await people.nodesAt(address);
      assert.deepEqual(nodes.map(({ role }) => role).sort(), ["follower", "follower", "leader"]);
    });
  }
}

function newJoinSecret(site: Site): string {
  const secret = randomBytes(32).toString("base64");
  site.write("objects/book/QUORUMBOOK_JOIN_SECRET", secret);
  return secret;
}

class Pod {
  readonly host: string;
  readonly disk: string;
  readonly #site: Site;
  readonly #name: string;
  #lastByte: number;

  constructor(site: Site, ordinal: number) {
    this.#site = site;
    this.#name = `book-${ordinal}`;
    this.#lastByte = 10 * (ordinal + 1);
    this.host = `${this.#name}.book-members.default.svc.cluster.local`;
    this.disk = site.folder(`volumes/${this.#name}/data`);
  }

  get address(): string {
    return `10.244.0.${this.#lastByte}`;
  }

  async start(): Promise<void> {
    const kubelet = new Kubelet(this.#site, "container/kubernetes.yaml");
    await this.#site.start(this.host, this.address, await kubelet.containerOf(this.#name));
  }

  /** Returns once the pod has looked for its cluster, and found none. */
  async startWithoutBook(): Promise<void> {
    const words = "no member responds";
    const times = this.#site.output(this.host).split(words).length;
    await this.start();
    await expectOutput(this.#site, this.host, words, times);
  }

  async move(): Promise<void> {
    await this.#site.kill(this.host);
    this.#lastByte += 1;
    await this.start();
  }

  async loseDisk(): Promise<void> {
    await this.#site.kill(this.host);
    rmSync(this.disk, { recursive: true });
  }
}
