// The kit's system with the settings of browser tests, and a page that is built. QUORUMBOOK_ENTRY_POINT and
// QUORUMBOOK_ADMIN drive one that runs already instead.
import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { outputOf, testFetch } from "@quorumbook/test-support";
import { newSystem, System as KitSystem } from "@quorumbook/test-support/system";
import { buildPage } from "@quorumbook/test-support/programs";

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

export interface SystemOptions {
  /** One node is enough for tests that do not look at the cluster. */
  readonly nodes?: number;
  /** `open` is `quorumbook demo`, and true is `start --demo`. */
  readonly demo?: boolean | "open";
  /** Gets the clock of the servers, which the test can then set. */
  readonly onClock?: (clock: ReturnType<KitSystem["falseClock"]>) => void;
  /** Further variables. It gets the system's address, and a folder that ends with the system. */
  readonly settings?: (origin: string, folder: string) => Promise<NodeJS.ProcessEnv>;
  /** The warnings that the test causes. Any other one in the logs fails it. */
  readonly warnings?: readonly RegExp[];
}

const ROOT = resolve(import.meta.dirname, "../../../../..");
/** The first node's port for Raft, counted from the entry point's. */
const RAFT_PORT = 21;
const ADMIN = process.env["QUORUMBOOK_ADMIN"] ?? "chief:a fine long password";

export async function startSystem({
  nodes = 3,
  demo = false,
  settings,
  onClock,
  warnings = [],
}: SystemOptions = {}): Promise<System> {
  await buildPage();
  const running = process.env["QUORUMBOOK_ENTRY_POINT"];
  if (running !== undefined) {
    const dataDir = resolve(ROOT, process.env["QUORUMBOOK_DATA"] ?? "data");
    return { ...withStaff(new KitSystem(Number(new URL(running).port), { dataDir })), origin: running };
  }
  const system = await newSystem();
  system.forbidWarnings(...warnings, ...(onClock ? [/clock has jumped|time agree again/] : []));
  mkdirSync(system.dataDir);
  system.env = {
    ...system.env,
    QUORUMBOOK_NODES: String(nodes),
    QUORUMBOOK_ADMIN: ADMIN,
    QUORUMBOOK_RATE_LIMIT: "0",
    // Short enough for pages to renew their tokens, and sockets to authenticate again, in the middle of a test.
    QUORUMBOOK_ACCESS_TTL: "15",
    ...(await settings?.(system.origin, system.dataDir)),
  };
  onClock?.(system.falseClock());
  await system.launch(demo === "open" ? ["demo"] : ["start", "--fresh", ...(demo ? ["--demo"] : [])]).ready();
  await system.program.waitFor("has a leader that reaches every node", async () => {
    const answer = await testFetch(`${system.origin}/api/cluster`);
    const { leader, nodes } = (await answer.json()) as { leader: unknown; nodes: { reachable: boolean }[] };
    return leader !== null && nodes.every(({ reachable }) => reachable);
  });
  return withStaff(system);
}

function withStaff(system: KitSystem): System {
  const [username = "", password = ""] = ADMIN.split(/:(.*)/s);
  return {
    origin: system.origin,
    admin: { username, password },
    cluster: async (...words) => void (await system.cluster(...words)),
    async createAdmin(name, role = "admin") {
      const env = { QUORUMBOOK_AUTH_DATA: join(system.dataDir, "auth"), QUORUMBOOK_PASSWORD: password };
      await system.command(["create-admin", name, "--role", role], { env });
    },
    async recover() {
      await system.stop();
      const node = ["--data", join(system.dataDir, "node1"), "--node", "node1"];
      const members = ["--members", `node1=127.0.0.1:${system.port + RAFT_PORT}`];
      await outputOf([...system.quorumbook, "recover", ...node, ...members, "--accept-data-loss"]);
      await system.start();
    },
    stop: () => system.close(),
  };
}
