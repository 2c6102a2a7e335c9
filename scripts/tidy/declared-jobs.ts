import { type Fault, lineAt, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const SERVERS =
  /^packages\/(?:(?:node-server|auth-server)\/src|system\/src\/cluster-machine\/(?:shared-values|join|secrets))\//;

/** Heartbeats and the timers of connections have no outcome to report. */
const NO_JOBS = /\/src\/(?:socket\/|replication\/log\/(?:readiness|nats\/(?:nats-log|outbox|stream))\.ts)/;

/** An interval, a timer that starts an unawaited turn, or a loop that only a stop ends. */
const LOOP =
  /\bsetInterval\s*\(|\bsetTimeout\(\s*\(\) => void\b|\b(?:while \(|for \([^;\n]*; )![\w.#]*(?:aborted|[sS]topped)[;)]/g;
const CALL = /(?<![\w.#]|async )fetch(?:OverHttp1)?\s*\(/g;

export const declaredJobs: Rule = {
  name: "servers declare their background work as jobs, and call each other by the one caller",
  check: (files) => files.filter(({ path }) => SERVERS.test(path)).flatMap(faultsOf),
  canaries: [
    file("a.ts", "setInterval(look, 1_000);"),
    file("a.ts", "timer = setTimeout(() => void turn(), 1_000);"),
    file("a.ts", "while (!this.#stopping.signal.aborted) await look();"),
    file("a.ts", "for (let tries = 0; !signal.aborted; ) await look();"),
    file("socket/a.ts", "await fetch(url);"),
  ],
  allowed: [file("socket/a.ts", "setInterval(ping, 1_000);"), file("a.ts", "await peers.fetch(segment);")],
};

function faultsOf({ path, code, text }: ProjectFile): Fault[] {
  const found = (pattern: RegExp, message: string): Fault[] =>
    [...code.matchAll(pattern)].map(({ index }) => ({ path, line: lineAt(text, index), message }));
  return [
    ...(NO_JOBS.test(path) ? [] : found(LOOP, "this loop could fail unseen: declare a Job of server-kit")),
    ...found(CALL, "call other servers with the Caller of server-kit"),
  ];
}

function file(path: string, text: string): ProjectFile[] {
  return [projectFile(`packages/node-server/src/${path}`, `${text}\n`)];
}
