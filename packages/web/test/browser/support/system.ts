// The whole system for a test: entry point, auth-server and three game nodes as separate processes, on ports and in
// a data folder of its own. QUORUMBOOK_ENTRY_POINT and QUORUMBOOK_ADMIN drive one that runs already instead.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { freeEntryPort } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";

export interface System {
  /** Address of the entry point. */
  readonly origin: string;
  readonly admin: { readonly username: string; readonly password: string };
  /** `npm run cluster -- …` for this system. */
  cluster(...command: string[]): Promise<void>;
  /** `quorumbook create-admin`, with the password of the first admin. */
  createAdmin(username: string, role?: string): Promise<void>;
  /** Stops a system of one node, runs `quorumbook recover` on it, and starts it again. */
  recover(): Promise<void>;
  stop(): Promise<void>;
}

const ROOT = resolve(import.meta.dirname, "../../../../..");
/** The first node's port for Raft, counted from the entry point's. */
const RAFT_PORT = 21;
const START_WITHIN_MS = 90_000;
const OUTPUT_KEPT = 4_000;

const run = promisify(execFile);

export interface SystemOptions {
  /** One node is enough for tests that do not look at the cluster. */
  readonly nodes?: number;
  /** `open` is `quorumbook demo`, and true is `start --demo`. */
  readonly demo?: boolean | "open";
  /** Further variables. It gets the system's address, and a folder that ends with the system. */
  readonly settings?: (origin: string, folder: string) => Promise<NodeJS.ProcessEnv>;
}

export async function startSystem({
  nodes = 3,
  demo = false,
  settings,
}: SystemOptions = {}): Promise<System> {
  const [username = "", password = ""] = (
    process.env["QUORUMBOOK_ADMIN"] ?? "chief:a fine long password"
  ).split(/:(.*)/s);
  const admin = { username, password };
  // Builds the page if its sources have changed. Under the NODE_ENV of tests, that would be a development build.
  await run(process.execPath, ["scripts/bootstrap.mjs"], {
    cwd: ROOT,
    env: { ...process.env, NODE_ENV: "production" },
  });
  const running = process.env["QUORUMBOOK_ENTRY_POINT"];
  if (running !== undefined) {
    const env = { ...process.env, PORT: new URL(running).port };
    return {
      origin: running,
      admin,
      ...commandsOf(env, password),
      recover: () => Promise.reject(new Error("a running system is not recovered")),
      stop: async () => undefined,
    };
  }
  const port = await freeEntryPort();
  const data = await mkdtemp(join(tmpdir(), "quorumbook-browser-"));
  const env = {
    ...process.env,
    PORT: String(port),
    QUORUMBOOK_DATA: data,
    QUORUMBOOK_NODES: String(nodes),
    QUORUMBOOK_ADMIN: `${username}:${password}`,
    QUORUMBOOK_RATE_LIMIT: "0",
    // Short enough for pages to renew their tokens, and sockets to authenticate again, in the middle of a test.
    QUORUMBOOK_ACCESS_TTL: "15",
    ...(await settings?.(`http://127.0.0.1:${port}`, data)),
  };
  const command = demo === "open" ? ["demo"] : ["start", "--fresh", ...(demo ? ["--demo"] : [])];
  const launch = (words: readonly string[]) =>
    spawn(process.execPath, [builtProgram("main"), ...words], {
      cwd: ROOT,
      env,
      stdio: ["ignore", "pipe", "pipe"],
    });
  let child = launch(command);
  const output = lastOutput(child);
  const origin = `http://127.0.0.1:${port}`;
  const end = async (): Promise<void> => {
    if (child.exitCode === null && child.signalCode === null) {
      child.kill("SIGTERM");
      await once(child, "exit");
    }
  };
  const recover = async (): Promise<void> => {
    await end();
    const node = [
      "--data",
      join(data, "node1"),
      "--node",
      "node1",
      "--members",
      `node1=127.0.0.1:${port + RAFT_PORT}`,
    ];
    await run(process.execPath, [builtProgram("main"), "recover", ...node, "--accept-data-loss"]);
    child = launch(["start"]);
    await untilReady(origin, child, lastOutput(child), "is ready");
  };
  const stop = async (): Promise<void> => {
    await end();
    await rm(data, { recursive: true, force: true });
  };
  try {
    await untilReady(origin, child, output, demo === "open" ? "Quorumbook is ready" : "");
  } catch (error) {
    await stop();
    throw error;
  }
  return { origin, admin, ...commandsOf(env, password), recover, stop };
}

function commandsOf(env: NodeJS.ProcessEnv, password: string): Pick<System, "cluster" | "createAdmin"> {
  const quorumbook = async (words: readonly string[], more = {}): Promise<void> => {
    const options = { cwd: ROOT, env: { ...env, ...more } };
    await run(process.execPath, [builtProgram("main"), ...words], options);
  };
  const accounts = {
    QUORUMBOOK_AUTH_DATA: join(env["QUORUMBOOK_DATA"] ?? "data", "auth"),
    QUORUMBOOK_PASSWORD: password,
  };
  return {
    cluster: (...command) => quorumbook(["cluster", ...command]),
    createAdmin: (username, role = "admin") =>
      quorumbook(["create-admin", username, "--role", role], accounts),
  };
}

/** Waits until every node is up and one leads. @param banner the process must also have said this */
async function untilReady(
  origin: string,
  child: ChildProcess,
  output: () => string,
  banner: string,
): Promise<void> {
  const end = Date.now() + START_WITHIN_MS;
  while (Date.now() < end) {
    if (child.exitCode !== null)
      throw new Error(`the system ended with code ${child.exitCode}:\n${output()}`);
    if (output().includes(banner) && (await isReady(origin))) return;
    // The poll's own pause; what is waited for is the condition above.
    await new Promise((wake) => setTimeout(wake, 200));
  }
  throw new Error(`the system was not ready within ${START_WITHIN_MS} ms:\n${output()}`);
}

async function isReady(origin: string): Promise<boolean> {
  try {
    const [page, cluster] = await Promise.all([fetch(origin), fetch(`${origin}/api/cluster`)]);
    if (!page.ok || !cluster.ok) return false;
    const { leader, nodes } = (await cluster.json()) as { leader: unknown; nodes: { reachable: boolean }[] };
    return leader !== null && nodes.every(({ reachable }) => reachable);
  } catch (error) {
    // Nothing listens yet; anything but a failed connection is a mistake of this program.
    if (error instanceof TypeError) return false;
    throw error;
  }
}

/** Keeps the end of what the process says, for the message of a failure. */
function lastOutput(child: ChildProcess): () => string {
  let text = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding("utf8").on("data", (chunk: string) => {
      text = (text + chunk).slice(-OUTPUT_KEPT);
    });
  }
  return () => text;
}
