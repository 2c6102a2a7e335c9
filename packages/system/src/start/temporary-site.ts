// `quorumbook start --temporary`: a site's book for a test, on free ports and in a folder that is deleted afterwards.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { makeSiteKey } from "@quorumbook/auth-server";
import { isSetting } from "../config/env-file.ts";
import { HOST, type Ports, portsFrom } from "../config/ports.ts";
import { readSettings } from "../config/settings.ts";
import { DataFolder } from "../data-folder/data-folder.ts";
import { endSoon } from "../lib/end-soon.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { stopSignals } from "../lib/stop-signals.ts";
import { warningsTo } from "../logs/warnings.ts";
import { nameOf, type ProcessSpec } from "../processes/managed-process.ts";
import type { Programs } from "../processes/programs.ts";
import { planProcesses } from "../supervisor/process-plan.ts";
import { Supervisor, type Together } from "../supervisor/supervisor.ts";

const SETTINGS = {
  QUORUMBOOK_NODES: "1",
  QUORUMBOOK_NO_BACKUP: "1",
  QUORUMBOOK_REGISTRATION: "closed",
  QUORUMBOOK_RULES: JSON.stringify({ site: { coins: "coins", stake: 100 } }),
};

/** Runs until it is told to stop. Only the address and the key go to standard output. @returns the exit code */
export async function temporarySite(
  given: NodeJS.ProcessEnv,
  run: Programs,
  isJson: boolean,
): Promise<number> {
  const stop = new AbortController();
  for (const signal of stopSignals()) process.on(signal, () => stop.abort());
  const ports = await freePorts();
  const dataDir = mkdtempSync(join(tmpdir(), "quorumbook-site-"));
  // This also covers a crash.
  process.on("exit", () => rmSync(dataDir, { recursive: true, force: true, maxRetries: 3 }));
  const env = {
    // Any other setting could lead to a real book's folder, database or backup.
    ...Object.fromEntries(Object.entries(given).filter(([name]) => !isSetting(name))),
    ...SETTINGS,
    PORT: String(ports.entry),
    QUORUMBOOK_DATA: dataDir,
    QUORUMBOOK_API_ORIGINS: given["QUORUMBOOK_API_ORIGINS"],
  };
  const settings = readSettings(env, { entryPoint: "gateway", demo: false });
  const folder = DataFolder.open(dataDir, { nodes: 1, nodesDefault: 1, log: settings.log, fresh: false });
  folder.begin({ isPlain: false });
  const plan = planProcesses(settings, folder.marker, ports, run, env);
  const together: Together | undefined = run.parts && {
    parts: run.parts,
    collapsed: (spec, { lastWords }) => fail(spec, lastWords),
    hung: (spec) => fail(spec, "its shutdown has not finished"),
  };
  const say = (line: string, level?: string): void =>
    void (level === undefined || level === "info" || warn(line));
  const supervisor = new Supervisor(plan, folder, ports, say, together, warningsTo(warn));
  try {
    await supervisor.start(stop.signal);
    const key = stop.signal.aborted
      ? undefined
      : await makeSiteKey({ dataDir: join(dataDir, "auth"), databaseUrl: undefined }, "first");
    if (stop.signal.aborted) return exitCodes.ok;
    const url = `http://${HOST}:${ports.entry}`;
    const words = `A temporary site's book is ready: ${url}\nIts API key: ${key}\nCtrl-C stops it, and deletes its data.`;
    process.stdout.write(`${isJson ? JSON.stringify({ url, key }) : words}\n`);
    await once(stop.signal, "abort");
    return exitCodes.ok;
  } finally {
    await supervisor.stop();
    folder.release();
    rmSync(dataDir, { recursive: true, force: true, maxRetries: 3 });
    endSoon({ waitsForOutput: false });
  }
}

function warn(line: string): void {
  process.stderr.write(`quorumbook: ${line}\n`);
}

/** A test must not go on with a book that has started again. */
function fail(spec: Pick<ProcessSpec, "name">, lastWords: string): never {
  warn(`${nameOf(spec)} crashed: ${lastWords}`);
  return process.exit(exitCodes.broken);
}

/** The operating system chooses the ports, so that tests which run side by side need not share them out. */
async function freePorts(): Promise<Ports> {
  const probes = Array.from({ length: 5 }, () => createServer().listen(0, HOST));
  await Promise.all(probes.map((probe) => once(probe, "listening")));
  const [entry = 0, auth = 0, control = 0, http = 0, raft = 0] = probes.map(
    (probe) => (probe.address() as AddressInfo).port,
  );
  await Promise.all(probes.map((probe) => probe[Symbol.asyncDispose]()));
  return { ...portsFrom(entry), auth, control, nodeHttp: () => http, nodeRaft: () => raft };
}
