// Three game nodes as processes, as `npm start` runs them, and an issuer of tokens beside them.
import { fail, ok } from "node:assert";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { BOOK_VERSION_OF_RELEASE, createBackupKey, encrypt } from "@quorumbook/server-kit";
import type { ClusterAnswer } from "../../../src/features/cluster/schemas.ts";
import { createTokenIssuer, EMPTY_LISTS, type TokenIssuer } from "../../support/token-issuer.ts";
import {
  Folder,
  forgetIndexes,
  freePorts,
  noteViolation,
  Program,
  testFetch,
  waitFor,
} from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";

export const PRESENT_PROGRAM = builtProgram("node");

export interface Reply {
  readonly status: number;
  readonly body: Record<string, unknown>;
  readonly bookIndex: number;
  readonly commandIndex: number;
}

export interface Ask {
  readonly as?: string;
  readonly body?: unknown;
  readonly key?: string;
  /** Replaces the newest index that the test has seen. */
  readonly minIndex?: number;
  /** Sends no index. That is the default for a linearizable read, which must be recent without one. */
  readonly mayLag?: boolean;
}

export class NodeProcess {
  readonly nodeId: string;
  readonly httpPort: number;
  readonly #env: Readonly<Record<string, string>>;
  readonly #issuer: TokenIssuer;
  #running: Program | undefined;
  #earlierOutput = "";
  /** By how much the clock of the process is off, in milliseconds; from its next start on. */
  clockOffMs = 0;
  /** The file that its next start runs. */
  program = PRESENT_PROGRAM;
  nodeFlags: readonly string[] = [];

  constructor(nodeId: string, httpPort: number, env: Readonly<Record<string, string>>, issuer: TokenIssuer) {
    this.nodeId = nodeId;
    this.httpPort = httpPort;
    this.#env = env;
    this.#issuer = issuer;
  }

  start(): void {
    // The kit's clock reads a file each time, which a bench would measure too.
    const clock = `const { now } = Date; Date.now = () => now() + ${this.clockOffMs};`;
    const flags = this.clockOffMs === 0 ? [] : [`--import=data:text/javascript,${encodeURIComponent(clock)}`];
    const options = { env: this.#env, name: this.nodeId, isShared: true };
    this.#earlierOutput = this.output;
    this.#running = new Program([process.execPath, ...this.nodeFlags, ...flags, this.program], options);
  }

  /** Of all its starts. */
  get output(): string {
    return this.#earlierOutput + this.outputSinceStart;
  }

  get outputSinceStart(): string {
    return this.#running?.output ?? "";
  }

  get dataDir(): string {
    return this.#env["QUORUMBOOK_NODE_DATA"] ?? "";
  }

  get raftPort(): number {
    return Number(this.#env["QUORUMBOOK_RAFT_PORT"]);
  }

  get pid(): number | undefined {
    return this.#running?.pid;
  }

  async ready(withinMs?: number): Promise<void> {
    await (this.#running ?? fail(`${this.nodeId} was not started`)).waitFor(
      "is ready",
      async () => {
        const { status, body } = await this.ask("GET", "/readyz");
        if (status !== 200) throw new Error(JSON.stringify(body));
        return true;
      },
      withinMs,
    );
  }

  /** Ends the process with that signal; returns its exit code. */
  async end(signal: NodeJS.Signals): Promise<number | null> {
    return (await this.#running?.stop(signal)) ?? null;
  }

  /** Stops the process and lets it go on. */
  signal(signal: "SIGSTOP" | "SIGCONT"): void {
    this.#running?.child.kill(signal);
  }

  async ask(method: string, path: string, { as, body, key, minIndex, mayLag }: Ask = {}): Promise<Reply> {
    const token =
      as === undefined ? undefined : await this.#issuer.token(as, as === "admin" ? "admin" : "bettor");
    const answer = await testFetch(`http://127.0.0.1:${this.httpPort}${path}`, {
      method,
      headers: {
        "book-details": "1",
        ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
        ...(key === undefined ? {} : { "idempotency-key": key }),
        ...(minIndex === undefined ? {} : { "book-min-index": String(minIndex) }),
        ...(body === undefined ? {} : { "content-type": "application/json" }),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      mayLag: mayLag ?? path.includes("consistency=linearizable"),
      signal: AbortSignal.timeout(10_000),
    });
    return {
      status: answer.status,
      body: (await answer.json()) as Record<string, unknown>,
      bookIndex: Number(answer.headers.get("book-index")),
      commandIndex: Number(answer.headers.get("book-command-index")),
    };
  }

  /** Reads what the book has, or that it lacks it. It waits out an election or a lag, and fails on other refusals. */
  async read(path: string, ask: Ask = {}): Promise<Reply> {
    const reply = await waitFor(`${this.nodeId} answers ${path}`, async () => {
      const answer = await this.ask("GET", path, ask);
      return answer.body["code"] !== "no_leader" && answer.body["code"] !== "replica_behind" && answer;
    });
    ok(reply.status === 200 || reply.status === 404, `${path}: ${JSON.stringify(reply.body)}`);
    return reply;
  }

  /** A user's account, after every write that any node has acknowledged. */
  async account(as: string): Promise<Reply["body"]> {
    return (await this.read("/api/balance?consistency=linearizable", { as })).body;
  }

  async cluster(): Promise<ClusterAnswer> {
    return (await this.ask("GET", "/api/cluster", { mayLag: true })).body as ClusterAnswer;
  }
}

export class TestCluster {
  readonly nodes: readonly NodeProcess[];
  readonly issuer: TokenIssuer;
  readonly #folder: Folder;
  readonly #keys: Server;
  readonly #common: Readonly<Record<string, string>>;
  readonly #joined: NodeProcess[] = [];

  private constructor(
    nodes: readonly NodeProcess[],
    issuer: TokenIssuer,
    folder: Folder,
    keys: Server,
    common: Readonly<Record<string, string>>,
  ) {
    this.nodes = nodes;
    this.issuer = issuer;
    this.#folder = folder;
    this.#keys = keys;
    this.#common = common;
  }

  /** @param more variables of every node */
  static async start(
    more: Readonly<Record<string, string>> = {},
    program = PRESENT_PROGRAM,
  ): Promise<TestCluster> {
    // Before 0.2.0, all books of one cluster name had the same id.
    forgetIndexes();
    const issuer = await createTokenIssuer();
    const accounts = await buffer(encrypt([Buffer.from("none")], [(await createBackupKey()).publicKey]));
    const keys = createServer(({ url }, response) => {
      // A continuous backup needs something in place of the accounts.
      if (url === "/internal/backup")
        response.setHeader("content-type", "application/octet-stream").end(accounts);
      else if (url === "/internal/release")
        response
          .setHeader("content-type", "application/json")
          .end(JSON.stringify({ bookVersionMax: BOOK_VERSION_OF_RELEASE }));
      else
        response
          .setHeader("content-type", "application/json")
          .end(url === "/jwks.json" ? issuer.jwks : EMPTY_LISTS);
    });
    keys.listen(0, "127.0.0.1");
    await once(keys, "listening");
    const folder = new Folder("nodes");
    const ports = await freePorts(6);
    const ids = ["node1", "node2", "node3"];
    const list = (prefix: string, from: number): string =>
      ids.map((id, at) => `${id}=${prefix}127.0.0.1:${ports[from + at]}`).join(",");
    const common = {
      QUORUMBOOK_PEERS: list("", 3),
      QUORUMBOOK_PEER_URLS: list("http://", 0),
      QUORUMBOOK_CLUSTER_ID: "test",
      QUORUMBOOK_CLUSTER_SECRET: "hush",
      QUORUMBOOK_JWKS_URL: `http://127.0.0.1:${(keys.address() as AddressInfo).port}/jwks.json`,
      QUORUMBOOK_RATE_LIMIT: "0",
      QUORUMBOOK_CLOCK_WAIT: "0",
      ...more,
    };
    const nodes = ids.map((nodeId, at) => {
      const httpPort = ports[at] ?? 0;
      const env = { ...common, ...ownEnv(nodeId, httpPort, ports[3 + at] ?? 0, folder) };
      return new NodeProcess(nodeId, httpPort, env, issuer);
    });
    const cluster = new TestCluster(nodes, issuer, folder, keys, common);
    for (const node of nodes) {
      node.program = program;
      node.start();
    }
    await Promise.all(nodes.map((node) => node.ready()));
    return cluster;
  }

  /** Starts a node that is to join, and says where its Raft transport listens. */
  async startJoining(nodeId: string): Promise<{ readonly node: NodeProcess; readonly address: string }> {
    const [httpPort = 0, raftPort = 0] = await freePorts(2);
    const address = `127.0.0.1:${raftPort}`;
    const env = {
      ...this.#common,
      ...ownEnv(nodeId, httpPort, raftPort, this.#folder),
      QUORUMBOOK_JOIN: "1",
      QUORUMBOOK_PEERS: `${this.#common["QUORUMBOOK_PEERS"] ?? ""},${nodeId}=${address}`,
    };
    const node = new NodeProcess(nodeId, httpPort, env, this.issuer);
    this.#joined.push(node);
    node.start();
    return { node, address };
  }

  /** A node with this cluster's tokens and other settings of its own. It is not started. */
  async stranger(
    nodeId: string,
    settings: (raftAddress: string) => Record<string, string>,
  ): Promise<NodeProcess> {
    const [httpPort = 0, raftPort = 0] = await freePorts(2);
    const env = {
      ...this.#common,
      ...ownEnv(nodeId, httpPort, raftPort, this.#folder),
      QUORUMBOOK_PEER_URLS: "",
    };
    const node = new NodeProcess(
      nodeId,
      httpPort,
      { ...env, ...settings(`127.0.0.1:${raftPort}`) },
      this.issuer,
    );
    this.#joined.push(node);
    return node;
  }

  /** The leader and the others, once all of `asked` agree. */
  async roles(
    asked: readonly NodeProcess[] = this.nodes,
  ): Promise<{ leader: NodeProcess; followers: NodeProcess[] }> {
    let leader: NodeProcess | undefined;
    await waitFor("all agree on a leader", async () => {
      const views = await Promise.all(asked.map((node) => node.cluster()));
      const [first] = views;
      leader = asked.find(({ nodeId }) => nodeId === first?.leader);
      return (
        leader !== undefined &&
        views.every((view) => view.leader === first?.leader && view.term === first.term)
      );
    });
    if (leader === undefined) throw new Error("no leader");
    return { leader, followers: asked.filter((node) => node !== leader) };
  }

  commonDigest(asked: readonly NodeProcess[] = this.nodes): Promise<string> {
    return commonDigestOf(asked);
  }

  async stop(): Promise<void> {
    await Promise.all([...this.nodes, ...this.#joined].map((node) => node.end("SIGKILL")));
    this.#keys.close();
    this.#folder.remove();
  }
}

/** The digest that all nodes report at one index. */
export async function commonDigestOf(asked: readonly NodeProcess[]): Promise<string> {
  let common = "";
  await waitFor("all digests are equal", async () => {
    const views = await Promise.all(asked.map((node) => node.cluster()));
    const own = views.map((view) => view.nodes.find(({ nodeId }) => nodeId === view.nodeId)?.digest);
    const [first] = own;
    if (first === undefined || first === null) return false;
    const sameIndex = own.filter((digest) => digest?.index === first.index);
    for (const digest of sameIndex) {
      if (digest?.value === first.value) continue;
      // The index 0 says that a busy node has noted no digest yet.
      if (first.index > 0) noteViolation("differing digests", JSON.stringify(own));
      fail(`digests differ at ${first.index}`);
    }
    common = first.value;
    return sameIndex.length === asked.length && first.index > 0;
  });
  return common;
}

function ownEnv(
  nodeId: string,
  httpPort: number,
  raftPort: number,
  folder: Folder,
): Readonly<Record<string, string>> {
  return {
    QUORUMBOOK_NODE_ID: nodeId,
    QUORUMBOOK_HTTP_PORT: String(httpPort),
    QUORUMBOOK_RAFT_PORT: String(raftPort),
    QUORUMBOOK_NODE_DATA: join(folder.path, nodeId),
  };
}

/** Repeats a request under one key until its outcome is known. */
export function insist(
  nodes: () => readonly NodeProcess[],
  path: string,
  as: string,
  key: string,
  body: object,
): Promise<Reply> {
  return waitFor(`${path} is decided`, async () => {
    for (const node of nodes()) {
      const reply = await node.ask("POST", path, { as, key, body }).catch(() => undefined);
      if (reply !== undefined && reply.status !== 503) return reply;
    }
    return undefined;
  });
}
