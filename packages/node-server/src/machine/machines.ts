// What a node knows about its machine, and how it asks the other nodes about theirs.
import { hash, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { hostname } from "node:os";
import {
  ACCOUNTS_UNCHECKED,
  directCaller,
  Finding,
  freeBytesIn,
  type Item,
  itemOf,
  type Jobs,
  NO_ACCOUNTS,
  SentItems,
  sentItems,
  SiteSetup,
  type Validity,
} from "@quorumbook/server-kit";
import { type Static, Type } from "typebox";
import { compileGuard } from "../contract/validation.ts";
import type { CommandGateway } from "../replication/book/command-gateway.ts";
import type { ReplicatedLog } from "../replication/log/replicated-log.ts";
import type { PostToAuth } from "../security/auth-link.ts";
import { missingPulses } from "./missing-pulses.ts";
import type { Witness } from "./settle-jumps.ts";
import type { SteadyClock } from "./steady-clock.ts";
import { type OwnPage, tryPage } from "./try-page.ts";
import { WriteTrial } from "./write-trial.ts";

const ANSWER_MS_MAX = 800;
/** A node waits so long for its page, its trial write and its auth-server. */
const TRIAL_MS_MAX = 4_000;
const FINDINGS_MS_MAX = TRIAL_MS_MAX + 500;
/** The time that an operator names may be this far from the clock that is meant. */
const NAMED_TIME_MS = 60_000;

const MachineReport = Type.Object({
  /** The nodes of one machine have the same. */
  machine: Type.String(),
  wallMs: Type.Number(),
  jumpMs: Type.Number(),
  isInDoubt: Type.Boolean(),
  /** How far this node's time is ahead of the other members' or, on NATS, of the servers'. */
  offsetMs: Type.Number(),
  freeBytes: Type.Union([Type.Number(), Type.Null()]),
  /** Of its certificate and of the authority's, the one that ends first. */
  certificate: Type.Optional(Type.Object({ from: Type.Number(), until: Type.Number() })),
  hasBackup: Type.Boolean(),
  declinesBackup: Type.Optional(Type.Boolean()),
  hasBackupOnOwnDisk: Type.Optional(Type.Boolean()),
  /** It has the settings of a machine of a cluster. */
  isInCluster: Type.Optional(Type.Boolean()),
  misspelt: Type.Optional(Type.Array(Finding)),
});
export type MachineReport = Static<typeof MachineReport>;
const isReport = compileGuard(MachineReport).accepts;
const isFindings = compileGuard(SentItems).accepts;
const hasSetup = compileGuard(Type.Object({ setup: SiteSetup })).accepts;

/** The parts of a node that `main.ts` takes from the real machine. */
export interface OwnMachine {
  readonly dataDir: string;
  /** On NATS the servers stamp the entries, and a node has no such clock. */
  readonly clock: SteadyClock | undefined;
  /** The certificates that are in use, in PEM. */
  readonly certificates: () => readonly string[];
  readonly page?: OwnPage | undefined;
  /** What is wrong with the names of its settings. */
  readonly misspelt?: Item[];
  readonly isInCluster?: boolean;
  /** It belongs to a plain start, a room or the demo. */
  readonly isPlayground?: boolean;
}

export interface MachinesOptions {
  readonly own: OwnMachine | undefined;
  readonly log: Pick<ReplicatedLog, "ask" | "status" | "now" | "slowSyncMs">;
  readonly gateway: Pick<CommandGateway, "rehearse">;
  readonly urls: () => ReadonlyMap<string, URL>;
  readonly hasBackup: boolean;
  readonly declinesBackup?: boolean;
  readonly hasBackupOnOwnDisk?: () => boolean;
  readonly postToAuth: PostToAuth;
  readonly jobs: Pick<Jobs, "findings">;
  readonly claimFindings?: () => Item[];
  readonly backupFindings?: () => Item[];
}

interface Question {
  readonly ask: "machine";
  /** An operator says that it is this time. */
  readonly confirmedMs?: number | undefined;
  /** Asks for the findings of the node's trials, jobs and auth-server instead. */
  readonly about?: "findings";
}

const QUESTION_START = '{"ask":"machine"';

export class Machines {
  readonly id = machineId();
  readonly #options: MachinesOptions;
  readonly #writeTrial: WriteTrial;
  #setup: SiteSetup | undefined;

  constructor(options: MachinesOptions) {
    this.#options = options;
    this.#writeTrial = new WriteTrial(options.gateway, options.own?.dataDir);
  }

  /** What auth-server last said about the site. It is kept, so that dismissed advice does not return in an outage. */
  get setup(): SiteSetup | undefined {
    return this.#setup;
  }

  /** Answers another member's question. Returns undefined if it asks for something else. */
  async answer(question: Uint8Array): Promise<Uint8Array | undefined> {
    const text = Buffer.from(question).toString();
    if (!text.startsWith(QUESTION_START)) return undefined;
    const { about, confirmedMs } = JSON.parse(text) as Question;
    const answer = about === "findings" ? { items: await this.#ownFindings() } : await this.own(confirmedMs);
    return Buffer.from(JSON.stringify(answer));
  }

  /** Returns what each of these members finds in its trials and jobs, and hears from its auth-server. Those that do not say are left out. */
  async findingsAt(nodeIds: readonly string[]): Promise<ReadonlyMap<string, readonly Item[]>> {
    const { log } = this.#options;
    const { nodeId: ownId } = log.status();
    const ask = async (nodeId: string) => {
      if (nodeId === ownId) return [[nodeId, await this.#ownFindings()] as const];
      const question = { ask: "machine", about: "findings" } as const;
      const said = await this.#send(nodeId, question, FINDINGS_MS_MAX).catch(() => undefined);
      return isFindings(said) ? [[nodeId, said.items] as const] : [];
    };
    const asked = new Set([...nodeIds, ownId]);
    return new Map((await Promise.all([...asked].map(ask))).flat());
  }

  async #ownFindings(): Promise<readonly Item[]> {
    const { own, log, postToAuth } = this.#options;
    const [answer, ofPage, ofWrite] = await Promise.all([
      postToAuth("check", {}).catch(() => undefined),
      own?.page === undefined ? [] : tryPage(own.page, log.now(), TRIAL_MS_MAX),
      this.#writeTrial.findings(TRIAL_MS_MAX),
    ]);
    if (hasSetup(answer)) this.#setup = answer.setup;
    return [
      ...ofPage,
      ...ofWrite,
      ...this.knownFindings(),
      ...(isFindings(answer) ? answer.items : [NO_ACCOUNTS, ACCOUNTS_UNCHECKED]),
    ];
  }

  /** The findings that need no trial, and no other server. */
  knownFindings(): Item[] {
    const { claimFindings, backupFindings, jobs, log } = this.#options;
    return [
      ...(claimFindings?.() ?? []),
      ...(backupFindings?.() ?? []),
      ...this.#slowDisk(),
      ...missingPulses(log.status()),
      ...jobs.findings(),
    ];
  }

  #slowDisk(): Item[] {
    const { own, log } = this.#options;
    if (own === undefined || log.slowSyncMs === undefined) return [];
    const text = `The disk of ${own.dataDir} is slow: a write took ${log.slowSyncMs} ms to sync.`;
    const remedy = "Find out what else uses this disk, or move the book's folder to a faster one.";
    return [itemOf("disk-slow", text, remedy, log.status().nodeId)];
  }

  /** @param confirmedMs if the machine's clock has jumped to this time, the node takes it */
  async own(confirmedMs?: number): Promise<MachineReport> {
    const { own, log, hasBackup, hasBackupOnOwnDisk } = this.#options;
    const freeBytes = own === undefined ? null : await freeBytesIn(own.dataDir);
    if (confirmedMs !== undefined && Math.abs(Date.now() - confirmedMs) <= NAMED_TIME_MS)
      own?.clock?.confirm(own.clock.jumpMs);
    const [certificate] = (own?.certificates() ?? []).map(validityOf).sort((a, b) => a.until - b.until);
    return {
      machine: this.id,
      wallMs: Date.now(),
      jumpMs: own?.clock?.jumpMs ?? 0,
      isInDoubt: own?.clock?.isInDoubt ?? false,
      offsetMs: log.status().clockOffsetMs ?? 0,
      freeBytes,
      ...(certificate && { certificate }),
      hasBackup,
      ...(this.#options.declinesBackup === true && { declinesBackup: true }),
      ...(hasBackupOnOwnDisk?.() === true && { hasBackupOnOwnDisk: true }),
      ...(own?.isInCluster === true && { isInCluster: true }),
      ...(own?.misspelt && { misspelt: sentItems(own.misspelt).findings }),
    };
  }

  /** Returns the report of each member that answers. */
  async all(confirmedMs?: number): Promise<ReadonlyMap<string, MachineReport>> {
    const { nodeId: ownId, members } = this.#options.log.status();
    const reports = await Promise.all(
      members.map(({ nodeId }) =>
        nodeId === ownId ? this.own(confirmedMs) : this.#ask(nodeId, confirmedMs),
      ),
    );
    return new Map(
      members.flatMap(({ nodeId }, at) => (reports[at] ? [[nodeId, reports[at]] as const] : [])),
    );
  }

  async witnesses(): Promise<Witness[]> {
    const { nodeId: ownId, members } = this.#options.log.status();
    const others = members.filter(({ nodeId, voter }) => voter && nodeId !== ownId);
    return await Promise.all(
      others.map(async ({ nodeId }) => {
        const report = await this.#ask(nodeId);
        return report ? { machine: report.machine, aheadMs: report.wallMs - Date.now() } : {};
      }),
    );
  }

  async #ask(nodeId: string, confirmedMs?: number): Promise<MachineReport | undefined> {
    const said = await this.#send(nodeId, { ask: "machine", confirmedMs }).catch(() => undefined);
    return isReport(said) ? said : undefined;
  }

  async #send(nodeId: string, question: Question, waitMs = ANSWER_MS_MAX): Promise<unknown> {
    const { log, urls } = this.#options;
    if (log.ask !== undefined) {
      const answer = await log.ask(nodeId, Buffer.from(JSON.stringify(question)), waitMs);
      return JSON.parse(Buffer.from(answer).toString());
    }
    const url = urls().get(nodeId);
    // That port asks for no secret, so it tells only about the jobs, and makes no trials.
    const path = question.about === "findings" ? "/machinez?jobs" : "/machinez";
    return url && (await directCaller.json(new URL(path, url), { timeoutMs: waitMs })).answer;
  }
}

function validityOf(pem: string): Validity {
  const { validFromDate, validToDate } = new X509Certificate(pem);
  return { from: validFromDate.getTime(), until: validToDate.getTime() };
}

/** Containers have names of their own, but they share the kernel, and so its clock and its id of this boot. */
function machineId(): string {
  let name: string;
  try {
    name = readFileSync("/proc/sys/kernel/random/boot_id", "utf8");
  } catch {
    // Only Linux has it.
    name = hostname();
  }
  return hash("sha256", name).slice(0, 16);
}
