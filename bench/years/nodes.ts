// Game nodes as processes that start from a milestone, with their clocks set to its time.
import { createReadStream } from "node:fs";
import { link, mkdir, mkdtemp, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { restoreBackup } from "@quorumbook/raft-store";
import { v8PoolFlags } from "@quorumbook/server-kit";
import { freePorts, waitFor } from "@quorumbook/test-support";
import { ARCHIVE_FOLDER } from "@quorumbook/node-server/archive";
import { NodeProcess, type Reply } from "../../packages/node-server/test/integration/support/cluster.ts";
import type { TokenIssuer } from "../../packages/node-server/test/support/token-issuer.ts";
import { AS_LAUNCHED } from "../lib/as-launched.ts";
import { type KeyServer, startKeyServer } from "../lib/key-server.ts";
import { freshKey } from "../load/bettors.ts";
import { backupPath, type Milestone } from "./life.ts";

const CLUSTER_ID = "years";
const BANKROLL = "100000000000";
const TRIES_MAX = 50;
/** Three nodes may restore a very large book on the same cores. */
export const READY_MS = 3_600_000;

export interface NodesOptions {
  /** The bench's folder. */
  readonly data: string;
  readonly count: number;
  /** Without one, the book is empty. */
  readonly from?: Milestone;
  /** What the clocks show at the start. Default: the time of the milestone. */
  readonly at?: number;
}

export class Nodes {
  /** Those that began the cluster. */
  readonly nodes: NodeProcess[] = [];
  readonly #all: NodeProcess[] = [];
  readonly #members: Record<string, string> = {};
  readonly #folder: string;
  readonly #keys: KeyServer;
  #clockOffMs = 0;

  /** Starts the nodes, waits until they are ready, and removes them after `use`. */
  static async with<Result>(options: NodesOptions, use: (nodes: Nodes) => Promise<Result>): Promise<Result> {
    const folder = await mkdtemp(join(options.data, "nodes-"));
    const nodes: Nodes = new Nodes(folder, await startKeyServer(() => nodes.now()));
    try {
      await nodes.#start(options);
      return await use(nodes);
    } finally {
      await Promise.all(nodes.#all.map((node) => node.end("SIGKILL")));
      nodes.#keys.close();
      await rm(folder, { recursive: true, force: true });
    }
  }

  private constructor(folder: string, keys: KeyServer) {
    this.#folder = folder;
    this.#keys = keys;
  }

  get first(): NodeProcess {
    return this.nodes[0] as NodeProcess;
  }

  get issuer(): TokenIssuer {
    return this.#keys.issuer;
  }

  now(): number {
    return Date.now() + this.#clockOffMs;
  }

  async follower(): Promise<NodeProcess> {
    const { leader } = await this.first.cluster();
    return this.nodes.find(({ nodeId }) => nodeId !== leader) as NodeProcess;
  }

  /** Starts a node with an empty folder, and adds it as a learner. */
  async join(): Promise<NodeProcess> {
    const [httpPort = 0, raftPort = 0] = await freePorts(2);
    const [nodeId, address] = [`node${this.#all.length + 1}`, `127.0.0.1:${raftPort}`];
    this.#members[nodeId] = address;
    const node = this.#node(nodeId, httpPort, { QUORUMBOOK_JOIN: "1" });
    node.start();
    await post(this.first, "/api/cluster/learners", "admin", { nodeId, address });
    return node;
  }

  async #start({ data, count, from, at = from?.at ?? Date.now() }: NodesOptions): Promise<void> {
    const ports = await freePorts(2 * count);
    const ids = Array.from({ length: count }, (_, place) => `node${place + 1}`);
    ids.forEach((id, place) => (this.#members[id] = `127.0.0.1:${ports[count + place]}`));
    if (from !== undefined) for (const id of ids) await this.#restore(id, data, from);
    this.#clockOffMs = at - Date.now();
    this.nodes.push(...ids.map((id, place) => this.#node(id, ports[place] as number)));
    for (const node of this.nodes) node.start();
    await Promise.all(this.nodes.map((node) => node.ready(READY_MS)));
  }

  /** The archive's files are hard links, so they take no room. */
  async #restore(nodeId: string, data: string, { day, segments }: Milestone): Promise<void> {
    const dataDir = join(this.#folder, nodeId);
    const source = createReadStream(backupPath(data, day));
    await restoreBackup({ source, dataDir, clusterId: CLUSTER_ID, members: this.#members, nodeId });
    await mkdir(join(dataDir, ARCHIVE_FOLDER));
    const names = segments === 0 ? [] : await readdir(join(data, ARCHIVE_FOLDER));
    for (const name of names
      .filter((each) => each.endsWith(".segment"))
      .sort()
      .slice(0, segments))
      await link(join(data, ARCHIVE_FOLDER, name), join(dataDir, ARCHIVE_FOLDER, name));
  }

  #node(nodeId: string, httpPort: number, more: Readonly<Record<string, string>> = {}): NodeProcess {
    const env = {
      QUORUMBOOK_NODE_ID: nodeId,
      QUORUMBOOK_HTTP_PORT: String(httpPort),
      QUORUMBOOK_RAFT_PORT: this.#members[nodeId]?.split(":")[1] as string,
      QUORUMBOOK_NODE_DATA: join(this.#folder, nodeId),
      QUORUMBOOK_PEERS: Object.entries(this.#members)
        .map((member) => member.join("="))
        .join(","),
      QUORUMBOOK_CLUSTER_ID: CLUSTER_ID,
      QUORUMBOOK_CLUSTER_SECRET: "hush",
      QUORUMBOOK_JWKS_URL: this.#keys.jwksUrl,
      QUORUMBOOK_RATE_LIMIT: "0",
      QUORUMBOOK_CLOCK_WAIT: "0",
      QUORUMBOOK_BANKROLL: BANKROLL,
      ...AS_LAUNCHED,
      ...more,
    };
    const node = new NodeProcess(nodeId, httpPort, env, this.issuer);
    node.clockOffMs = this.#clockOffMs;
    node.nodeFlags = v8PoolFlags();
    this.#all.push(node);
    return node;
  }
}

/** Repeats the request while the node asks for that. @throws if it is refused */
export async function post(node: NodeProcess, path: string, as: string, body: object): Promise<Reply> {
  const key = freshKey();
  for (let tries = 1; ; tries++) {
    const reply = await waitFor(`${path} is answered`, () => node.ask("POST", path, { as, key, body }));
    if (reply.status < 300) return reply;
    if (reply.status !== 503 || tries === TRIES_MAX)
      throw new Error(`${path}: ${JSON.stringify(reply.body)}`);
  }
}

/** The node's metrics without labels. Each call resets `nodejs_eventloop_lag_max_seconds`. */
export async function metricsOf({ httpPort }: NodeProcess): Promise<(name: string) => number> {
  const text = await (await fetch(`http://127.0.0.1:${httpPort}/metrics`)).text();
  return (name) => Number(new RegExp(`^${name} (\\S+)$`, "m").exec(text)?.[1]);
}
