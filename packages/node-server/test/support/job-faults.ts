// Two nodes that ask each other as members do. The second has every job that a node can have.
import { hash } from "node:crypto";
import { mkdirSync, rmdirSync } from "node:fs";
import { join } from "node:path";
import { SYSTEM } from "@quorumbook/betting-core";
import { createBackupKey } from "@quorumbook/server-kit";
import { newFolder } from "@quorumbook/test-support";
import pino from "pino";
import { vi } from "vitest";
import { broken, damage, type JobFaults } from "../../../server-kit/test/job-faults.ts";
import { startReloading } from "../../src/assembly/start-reloading.ts";
import { Shipment } from "../../src/backup/shipment.ts";
import { writeOrigin } from "../../src/backup/succession/origin.ts";
import { createGameNode } from "../../src/game-node.ts";
import { SteadyClock } from "../../src/machine/steady-clock.ts";
import { receiptKeyFor } from "../../src/security/receipt-key.ts";
import { MemoryLog } from "../../src/replication/log/memory-log.ts";
import { StoreWatch } from "../../src/replication/log/nats/store-watch.ts";
import { LogError } from "../../src/replication/log/replicated-log.ts";
import { RuleAdoption } from "../../src/features/upgrade/rule-adoption.ts";
import { rotatedSecrets } from "../../src/security/rotated-secrets.ts";
import { startMemoryNode } from "./memory-node.ts";
import { MemoryPlace } from "./memory-place.ts";

export async function nodesWithAllJobs(authUrl: string) {
  const [dataDir, place, clock] = [newFolder(), new MemoryPlace(), new SteadyClock()];
  await writeOrigin(dataDir, {});
  const sharedFiles = { askedFor: () => [] };
  const keeper = { forgotten: 0 };
  const sick = await createGameNode({
    async openLog(machine) {
      const watch = new StoreWatch(
        { machine, isReady: () => true, leads: () => false } as never,
        keeper as never,
      );
      return Object.assign(new MemoryLog(machine, Date.now), {
        sharedFiles: sharedFiles as never,
        jobs: [watch.newJob(() => ({}) as never)],
      });
    },
    dataDir,
    archive: { folder: join(dataDir, "archive"), policy: {} },
    backup: {
      place,
      placeAt: () => place,
      publicKeys: [(await createBackupKey()).publicKey],
      keepMs: 86_400_000,
    },
    ownMachine: { dataDir, clock, certificates: () => [] },
    jwksUrl: new URL("/api/auth/.well-known/jwks.json", authUrl),
    revocationsUrl: new URL("/internal/revocations", authUrl),
    peerUrls: new Map(),
    memberKey: "the-key-of-members",
    issuer: "quorumbook",
    audience: "quorumbook",
    clusterId: "memory",
    receiptKey: receiptKeyFor("memory", "hush"),
    rules: { table: true, payments: "none" },
    saleGainMax: 1_000,
    bankroll: 1_000_000,
    rateLimit: 0,
    logger: pino({ level: "silent" }),
    onFatal: (error) => {
      throw error;
    },
  });
  const url = new URL(`http://127.0.0.1:${await sick.listen("127.0.0.1", 0)}`);
  const env = { QUORUMBOOK_SECRETS_FILE: join(newFolder(), "secrets.json") };
  const files = { read: () => "a certificate" };
  startReloading(sick.services.jobs, {
    env,
    tls: { initial: files.read(), read: () => files.read(), apply: broken },
    secrets: { initial: {}, read: () => rotatedSecrets(env), apply: broken },
    say: broken,
  });
  const other = await startMemoryNode({ peerUrls: new Map([["node2", url]]) });
  const status = other.log.status();
  const members = [...status.members, { nodeId: "node2", voter: true, reachable: true }];
  const ask = (_member: string, question: Uint8Array) => sick.services.machines.answer(question);
  Object.assign(other.log, { ask, status: () => ({ ...status, members }) });
  return { sick, other, dataDir, place, clock, sharedFiles, keeper, files, env, ...sick.services };
}

type Parts = Awaited<ReturnType<typeof nodesWithAllJobs>>;

function withoutAuth(path: string): void {
  const real = globalThis.fetch;
  vi.spyOn(globalThis, "fetch").mockImplementation((url, init) =>
    new Request(url).url.includes(path) ? broken() : real(url, init),
  );
}

function withoutLog({ log }: Parts): void {
  vi.spyOn(log, "submit").mockRejectedValue(new LogError("overloaded", "broken by the test"));
}

/** Lets the node learn of a new key of a program. */
async function useKey({ programKeys }: Parts): Promise<void> {
  const real = globalThis.fetch;
  const valid = [
    {
      keyHash: hash("sha256", "key"),
      userId: "1",
      role: "bettor",
      scope: "bets",
      id: 1,
      name: "Bot",
      expiresAt: Date.now() + 3_600_000,
    },
  ];
  const spy = vi
    .spyOn(globalThis, "fetch")
    .mockImplementation(async (url, init) =>
      new Request(url).url.includes("keys/check")
        ? Response.json({ valid, ended: [] })
        : await real(url, init),
    );
  await programKeys.verify("key");
  spy.mockRestore();
}

export const NODE_FAULTS: JobFaults<Parts> = {
  "archive/archivist.ts": {
    archive: ({ machine }) => vi.spyOn(machine.book.archive, "next").mockImplementation(broken),
    "archive-files": ({ archive }) => vi.spyOn(archive!.files, "names", "get").mockImplementation(broken),
    "archive-copies": ({ sharedFiles }) => vi.spyOn(sharedFiles, "askedFor").mockImplementation(broken),
  },
  "assembly/start-reloading.ts": {
    "tls-files": ({ files }) => vi.spyOn(files, "read").mockReturnValue("half a certificate"),
    secrets: ({ env }) => damage(env.QUORUMBOOK_SECRETS_FILE),
  },
  "backup/continuous-backup.ts": {
    "backup-book": async ({ place, log }) => {
      vi.spyOn(place, "put").mockImplementation(broken);
      await log.submit({ type: "expire", actor: SYSTEM }, 1_000);
    },
    "backup-changes": () => withoutAuth("backup/changes"),
    "backup-archive": () => vi.spyOn(Shipment.prototype, "sendArchive").mockImplementation(broken),
    "backup-snapshot": () => vi.spyOn(Shipment.prototype, "sendSnapshot").mockImplementation(broken),
    "backup-accounts": () => withoutAuth("internal/backup"),
    "backup-pruning": ({ place }) => vi.spyOn(place, "sweep").mockImplementation(broken),
    "backup-renewal": ({ place }) => vi.spyOn(place, "list").mockImplementation(broken),
  },
  "backup/store/store-keeper.ts": {
    "backup-store": ({ place }) => vi.spyOn(place, "get").mockImplementation(broken),
  },
  "backup/succession/lookout.ts": {
    lookout: ({ lookout }) => vi.spyOn(lookout, "look").mockImplementation(broken),
  },
  "backup/succession/succession-watch.ts": {
    succession: ({ place }) => vi.spyOn(place, "get").mockImplementation(broken),
    "signs-of-life": ({ place }) => vi.spyOn(place, "put").mockImplementation(broken),
    takeover: ({ succession }) => vi.spyOn(succession, "takeOver").mockImplementation(broken),
  },
  "features/business/daybook-keeper.ts": {
    async "report-counts"({ dataDir, daybook }) {
      const draft = join(dataDir, "report-counts.new");
      mkdirSync(draft);
      await daybook.read(async (counted) => (counted.daybook.rowsRead += 1_000_000));
      return { repair: () => rmdirSync(draft) };
    },
  },
  "features/club/disabled-members-job.ts": { "disabled-members": () => withoutAuth("disabled") },
  "features/persons/auth-questions-job.ts": {
    async "auth-questions"({ sick }) {
      const real = globalThis.fetch;
      // This auth-server has the book's address, so it would not ask for a visit.
      vi.spyOn(globalThis, "fetch").mockImplementation(async (url, init) => {
        const { pathname } = new URL(new Request(url).url);
        if (pathname === "/internal/book") return Response.json({ hasQuestions: true });
        return pathname === "/internal/persons" ? broken() : await real(url, init);
      });
      await sick.services.reportToAccounts();
    },
  },
  "features/duties/leader-duties.ts": {
    duties(parts) {
      withoutLog(parts);
      vi.spyOn(parts.machine.book, "tickDue").mockReturnValue(true);
    },
  },
  "features/freezes/money-watch.ts": {
    async money(parts) {
      vi.spyOn(parts.machine.book, "countMoney").mockReturnValue({
        next: () => ({ done: true, value: "a cent is missing" }),
      } as never);
      await parts.log.submit({ type: "expire", actor: SYSTEM }, 1_000);
      withoutLog(parts);
      await parts.log.takeSnapshot();
    },
  },
  "features/guards/node-guards.ts": {
    guards({ machine: { book }, gateway }) {
      vi.spyOn(gateway, "submit").mockImplementation(broken);
      const weak = { ...book.guards(), saleGainMax: null };
      vi.spyOn(book, "guards").mockReturnValue(weak);
    },
  },
  "features/payments/holds.ts": {
    "payout-holds": ({ machine }) => void vi.spyOn(machine.book, "payments").mockImplementation(broken),
  },
  "features/upgrade/book-upgrade.ts": {
    upgrade({ machine }) {
      vi.spyOn(machine, "version", "get").mockReturnValue(9);
      vi.spyOn(RuleAdoption.prototype, "readOn").mockImplementation(broken);
    },
  },
  "machine/settle-jumps.ts": {
    clock({ clock, machines }) {
      vi.spyOn(machines, "witnesses").mockImplementation(broken);
      vi.spyOn(clock, "jumpMs", "get").mockReturnValue(60_000);
    },
  },
  "peer-reports.ts": {
    peers({ log }) {
      const status = log.status();
      vi.spyOn(log, "status").mockReturnValue({
        ...status,
        members: [...status.members, { nodeId: "node3", voter: false, reachable: true }],
      });
      log.ask = async () => Buffer.from("damaged");
      return { repair: () => delete log.ask };
    },
  },
  "features/receipts/hash-history.ts": {
    // Any other error ends the node, as hashing-fails.test.ts shows.
    hashing: ({ machine }) =>
      vi.spyOn(machine.book.history, "hash").mockImplementation(() => {
        throw new LogError("overloaded", "broken by the test");
      }),
  },
  "replication/book/book-time.ts": {
    // No date can show such a time.
    "book-time": ({ machine }) =>
      vi.spyOn(machine.book, "at", "get").mockReturnValue(Number.MAX_SAFE_INTEGER as never),
  },
  "replication/book/indexes-job.ts": {
    indexes({ machine, log }) {
      vi.spyOn(log, "takeSnapshot").mockImplementation(broken);
      machine.trustsIndexes = false;
    },
  },
  "replication/log/nats/store-watch.ts": {
    "nats-snapshot": ({ keeper }) => vi.spyOn(keeper, "forgotten", "get").mockImplementation(broken),
  },
  "replication/log/timely-snapshots.ts": {
    snapshots({ machine, log }) {
      vi.spyOn(log, "takeSnapshot").mockImplementation(broken);
      vi.spyOn(machine, "replayMs", "get").mockReturnValueOnce(60_000);
    },
  },
  "security/accounts-watch.ts": { "book-report": () => withoutAuth("internal/book") },
  "security/credentials-file.ts": {
    async credentials(parts) {
      const draft = join(parts.dataDir, "credentials.json.new");
      mkdirSync(draft);
      await useKey(parts);
      return { repair: () => rmdirSync(draft) };
    },
  },
  "security/program-keys.ts": {
    async "program-keys"(parts) {
      await parts.programKeys.check();
      await useKey(parts);
      withoutAuth("keys/check");
    },
  },
  "security/revocations.ts": { revocations: () => withoutAuth("revocations") },
  "security/token-verifier.ts": { "token-keys": () => withoutAuth("jwks") },
};
