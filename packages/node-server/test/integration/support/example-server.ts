// One NATS server with the configuration of deploy/nats, permissions and all, and logs that use it.
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { minorUnits, SYSTEM } from "@quorumbook/betting-core";
import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { Jobs } from "@quorumbook/server-kit";
import { expect } from "vitest";
import { requireNats } from "@quorumbook/system";
import { freePorts, newFolder, Program } from "@quorumbook/test-support";
import { BettingStateMachine } from "../../../src/replication/book/betting-state-machine.ts";
import { type NatsLog, openNatsLog } from "../../../src/replication/log/nats/nats-log.ts";

const EXAMPLE = new URL("../../../../../deploy/nats/nats.conf", import.meta.url);
const PASSWORD = "word-of-the-test";
export const opening = {
  type: "openBook",
  actor: SYSTEM,
  openingBankroll: minorUnits(1_000_000),
  welcomeBalance: minorUnits(10_000),
  refuseUnsafePricing: false,
} as const;

export let folder = "";
let port = 0;
export let server: Program | undefined;

/** The example without what needs three machines or a newer program, and with an operator who may do anything. */
async function configuration(): Promise<string> {
  const { canSyncAlways } = requireNats(process.env["PATH"] ?? "");
  const [client = 0, http = 0] = await freePorts(2);
  port = client;
  let text = await readFile(EXAMPLE, "utf8");
  const replace = (what: RegExp, by: string): void => {
    expect(text).toMatch(what);
    text = text.replace(what, by);
  };
  replace(/0\.0\.0\.0:4222/, `127.0.0.1:${client}`);
  replace(/127\.0\.0\.1:8222/, `127.0.0.1:${http}`);
  replace(/\/var\/lib\/nats/, join(folder, "data"));
  replace(/^cluster \{.*?^\}$/ms, "");
  replace(/users: \[/, 'users: [ { user: "root", password: "root" }');
  if (!canSyncAlways) replace(/^ *sync_interval: always$/m, "");
  return text;
}

export async function startServer(): Promise<void> {
  folder = newFolder("nats-one");
  await writeFile(join(folder, "nats.conf"), await configuration());
  const { path } = requireNats(process.env["PATH"] ?? "");
  server = new Program([path, "-c", join(folder, "nats.conf")], {
    env: { NATS_QUORUMBOOK_PASSWORD: PASSWORD },
  });
  await server.waitFor("takes connections", async () => {
    await (await connect({ servers: `127.0.0.1:${port}`, user: "root", pass: "root" })).close();
    return true;
  });
}

/** The settings of docs/operate/nats.md, for this one server. */
export function manualSettings(): Record<string, string> {
  return {
    QUORUMBOOK_LOG: `nats://127.0.0.1:${port}`,
    QUORUMBOOK_CLUSTER_ID: "book",
    QUORUMBOOK_NATS_USER: "quorumbook",
    QUORUMBOOK_NATS_PASSWORD: PASSWORD,
    QUORUMBOOK_NATS_REPLICAS: "1",
  };
}

export async function stopServer(): Promise<void> {
  await server?.stop("SIGKILL");
}

interface Opened {
  readonly log: NatsLog;
  readonly fatal: Promise<Error>;
  readonly warnings: readonly string[];
}

export async function open(
  node: string,
  password = PASSWORD,
  machine = new BettingStateMachine(),
): Promise<Opened> {
  const warnings: string[] = [];
  const log = await openNatsLog(
    {
      nodeId: node,
      clusterId: "book",
      dataDir: join(folder, node),
      nats: {
        servers: [`127.0.0.1:${port}`],
        replicas: 1,
        tls: undefined,
        user: "quorumbook",
        password,
        token: undefined,
        creds: undefined,
      },
      onWarning: (message) => warnings.push(message),
    },
    machine,
  );
  new Jobs("The node", (warning) => warnings.push(warning)).start(...log.jobs);
  const fatal = new Promise<Error>((resolve) => {
    log.subscribe((event) => {
      if (event.type === "fatal") resolve(event.error);
    });
  });
  return { log, fatal, warnings };
}

export async function asOperator<T>(
  work: (manager: Awaited<ReturnType<typeof jetstreamManager>>) => Promise<T>,
): Promise<T> {
  const connection = await connect({ servers: `127.0.0.1:${port}`, user: "root", pass: "root" });
  try {
    return await work(await jetstreamManager(connection));
  } finally {
    await connection.close();
  }
}
