// Runs inside `start`, and brings this machine to the cluster's values. Every step follows from the records and from what
// runs here, so a machine that was down or interrupted needs nothing special.
import { randomBytes } from "node:crypto";
import {
  backoffMs,
  createBackupKey,
  type Job,
  type Jobs,
  type MemberReport,
  recordIn,
} from "@quorumbook/server-kit";
import { until } from "../../lib/until.ts";
import type { Attempts } from "./attempts.ts";
import { type ClusterValues, isOpen, isSealedToMembers, type View } from "./cluster-values.ts";
import {
  type Held,
  type MemberKey,
  readHeld,
  readMemberKey,
  type Values,
  writeHeldFile,
} from "./held-files.ts";
import { adopted, openProposalIn, type Proposal, withdrawn } from "./proposal.ts";
import { unseal } from "./seal.ts";
import { Turn } from "./turn.ts";

export type Server = "node" | "auth" | "gateway" | "feeds" | "all";

export interface Taker {
  /** It is called after each start, for each revision, and again after a failure. @returns what must restart */
  take(values: Values, view?: View): Promise<readonly Server[]>;
  /** They are published in this member's report, unsealed. */
  facts?(): Record<string, string>;
}

/** The servers of this machine. */
export interface Servers extends Taker {
  /** While they do not serve yet, a restart needs no turn. */
  readonly haveStarted: boolean;
  /** @throws Error if one of them does not start */
  restart(servers: ReadonlySet<Server>, values: Values): Promise<void>;
  /** Says why the servers could not run with these values. */
  try(values: Values): Promise<string | undefined>;
  digests(salt: string): Pick<MemberReport, "settings" | "passwords">;
  withoutSecrets(text: string, values: Values): string;
}

export interface KeeperOptions {
  readonly cluster: ClusterValues;
  readonly servers: Servers;
  readonly attempts: Attempts;
  readonly takers: readonly Taker[];
  readonly say: (line: string) => void;
}

/** While nothing changes, the keeper looks so many times less often than a command does. */
const IDLE_FACTOR = 5;
const RETRY_MS_MAX = 300_000;
/** The first machine gets so many times the patience for a proposal. That is more than its own limit for a start. */
const PROPOSAL_FACTOR = 5;

export class Keeper {
  /** Whether it has seen the present values since the start. */
  hasCaughtUp = false;
  readonly #options: KeeperOptions;
  readonly #turn: Turn;
  readonly #due = new Set<Server>();
  #isStopped = false;
  #stopJob: (() => void) | undefined;
  #offered: string | undefined;
  /** The takers have seen this record, with these values. */
  #given: string | undefined;
  /** The servers serve with the proposal of this id. */
  #proven: string | undefined;
  /** The open proposal, and since when this machine has seen it by its own clock. */
  #awaited: { readonly id: string; readonly since: number } | undefined;
  #taken = 0;
  #tried: MemberReport["tried"];
  #trialId: string | undefined;
  #failure: MemberReport["failure"];
  #retry = { at: 0, failures: 0 };

  constructor(options: KeeperOptions) {
    this.#options = options;
    this.#turn = new Turn(options.cluster);
  }

  start(jobs: Jobs): void {
    if (this.#stopJob !== undefined || this.#isStopped) return;
    const { lookMs } = this.#options.cluster.pace;
    const job: Job = {
      name: "settings",
      purpose: "follow the cluster's settings",
      subject: "settings",
      everyMs: IDLE_FACTOR * lookMs,
      busyMs: lookMs,
      // A step may restart the node, which then loads the whole book.
      isLong: true,
      run: () => this.step(),
    };
    this.#stopJob = () => void jobs.stop([job]);
    jobs.start(job);
    void jobs.runNow(job);
  }

  stop(): void {
    this.#isStopped = true;
    this.#stopJob?.();
  }

  /** Takes a record of values that has come another way than by the log. The caller must trust its sender. */
  offer(sealed: string): void {
    this.#offered = sealed;
  }

  /** Returns whether more is about to happen. */
  async step(): Promise<boolean> {
    const { cluster, servers } = this.#options;
    const key = await this.#ownKey();
    const view = await cluster.look();
    const held = await this.#newest(view);
    if (held.revision > 0 && !this.#isStopped) await this.#takeOrFail(held, view);
    if (view === undefined || this.#isStopped) return false;
    this.hasCaughtUp ||= isOpen(view);
    this.#beginTrial(view, key);
    const hasWritten =
      (await this.#decide(view)) || (await this.#report(view, key)) || (await this.#followMembers(view));
    if (servers.haveStarted && (this.#due.size === 0 || this.#failure !== undefined))
      await this.#turn.leave(view);
    return hasWritten || this.#due.size > 0 || this.#trialId !== this.#tried?.id;
  }

  async #newest(view: View | undefined): Promise<Held> {
    const offered = this.#offered;
    this.#offered = undefined;
    return view ?? (await this.#options.cluster.newest(offered));
  }

  #keep({ revision, values, sealed }: Held): void {
    const { dataDir } = this.#options.cluster;
    if (sealed !== readHeld(dataDir).sealed)
      writeHeldFile(dataDir, "values.json", JSON.stringify({ revision, values, sealed }));
  }

  async #ownKey(): Promise<MemberKey> {
    const { dataDir } = this.#options.cluster;
    const found = readMemberKey(dataDir);
    if (found !== undefined) return found;
    const key = await createBackupKey();
    writeHeldFile(dataDir, "member.key", JSON.stringify(key));
    return key;
  }

  async #takeOrFail(held: Held, view: View | undefined): Promise<void> {
    const { cluster, servers, say } = this.#options;
    if (this.#failure?.revision !== held.revision)
      [this.#failure, this.#retry] = [undefined, { at: 0, failures: 0 }];
    if (performance.now() < this.#retry.at) return;
    try {
      await this.#take(held, view);
    } catch (error) {
      if (this.#isStopped) return;
      const reason = servers.withoutSecrets((error as Error).message, held.values);
      if (reason !== this.#failure?.reason) say(`a change of the cluster's settings fails here: ${reason}`);
      const failures = this.#retry.failures + 1;
      const afterMs = backoffMs(failures, 2 * IDLE_FACTOR * cluster.pace.lookMs, RETRY_MS_MAX);
      this.#retry = { at: performance.now() + afterMs, failures };
      this.#failure = { revision: held.revision, reason };
    }
  }

  async #take(held: Held, view: View | undefined): Promise<void> {
    const { servers, takers, attempts } = this.#options;
    const { revision, sealed } = held;
    if (view !== undefined) attempts.follow(view);
    const values = attempts.valuesFor(held);
    const given = JSON.stringify([sealed, values]);
    if (given !== this.#given) {
      this.#keep(held);
      for (const taker of [...takers, servers])
        for (const server of await taker.take(values, view)) this.#due.add(server);
      this.#given = given;
    }
    if (this.#due.size > 0) {
      if (servers.haveStarted && !(await this.#turn.ask(view))) return;
      await this.#restart(held);
      this.#due.clear();
    }
    // A restart of all servers stops this keeper, and the next one sees how it went.
    if (!servers.haveStarted || this.#isStopped) return;
    attempts.succeed(held);
    [this.#taken, this.#failure, this.#proven] = [revision, undefined, attempts.triedIn(held.values)?.id];
  }

  async #restart(held: Held): Promise<void> {
    const { cluster, servers, attempts } = this.#options;
    const values = attempts.valuesFor(held);
    try {
      await this.#followDuring(servers.restart(this.#due, values), held);
    } catch (error) {
      const reason = servers.withoutSecrets((error as Error).message, values);
      if (this.#isStopped || !attempts.fail(held, reason)) throw error;
      this.#given = undefined;
      // Going back can take long too, and the operator is waiting for the reason.
      const view = await cluster.look();
      if (view !== undefined) await this.#decide(view);
      await this.#restart(held);
    }
  }

  /** A server that misses a rotation while it restarts gets ready only with the new secrets. So the takers do not wait for it. */
  async #followDuring(restart: Promise<void>, { revision }: Held): Promise<void> {
    const { cluster, takers } = this.#options;
    let isOver = false;
    void Promise.allSettled([restart]).then(() => (isOver = true));
    const follow = async (): Promise<void> => {
      const view = await cluster.look();
      const held = await this.#newest(view);
      if (held.revision <= revision || this.#isStopped) return;
      this.#keep(held);
      for (const taker of takers) await taker.take(held.values, view);
    };
    // A failure here says nothing about the restart. The next step takes the same values, and reports it.
    while (!(await until(() => isOver || this.#isStopped, IDLE_FACTOR * cluster.pace.lookMs, 10)))
      await follow().catch(() => undefined);
    await restart;
  }

  /** Only the first machine can adopt a proposal, but any machine can withdraw it. */
  async #decide(view: View): Promise<boolean> {
    const { cluster, attempts } = this.#options;
    const proposal = openProposalIn(view.values);
    if (proposal === undefined || !isOpen(view)) return false;
    if (proposal.id === this.#proven) return await cluster.sealFor(view, adopted(view, proposal));
    const failure = attempts.failureOf(proposal) ?? this.#silenceOn(proposal, view);
    return failure !== undefined && (await cluster.sealFor(view, withdrawn(view.values, proposal, failure)));
  }

  #silenceOn({ id, first }: Proposal, { members }: View): string | undefined {
    if (!members.some((member) => member.id === first)) return "the machine has left the cluster";
    if (this.#awaited?.id !== id) this.#awaited = { id, since: performance.now() };
    const limitMs = PROPOSAL_FACTOR * this.#options.cluster.pace.patienceMs;
    if (performance.now() - this.#awaited.since <= limitMs) return undefined;
    return `the machine has not reported a success within ${limitMs / 1000} s. Read the output of its start`;
  }

  /** A server that does not answer must not hold up the keeper. */
  #beginTrial({ records }: View, key: MemberKey): void {
    const trial = recordIn(records, "trial");
    if (trial === undefined || trial.id === this.#trialId) return;
    const { id, sealed } = trial;
    this.#trialId = id;
    const attempt = async (): Promise<void> => {
      const values = await unseal(sealed, key);
      const failure =
        values === undefined ? "it has only just joined. Try again" : await this.#options.servers.try(values);
      if (id === this.#trialId) this.#tried = { id, failure };
    };
    void attempt();
  }

  async #report(view: View, { publicKey }: MemberKey): Promise<boolean> {
    const { cluster, servers, takers, attempts } = this.#options;
    const own = view.members.find(({ id }) => id === view.self);
    if (own?.key !== undefined && own.key !== publicKey)
      throw new Error(
        "they are encrypted to a key that this machine has lost. Replace this machine, or restore a backup",
      );
    // Until its servers run, the last report of a machine stands.
    if (
      own?.report !== undefined &&
      this.#taken === 0 &&
      this.#failure === undefined &&
      this.#tried === undefined
    )
      return false;
    const { salt } = view.values;
    const report: MemberReport = {
      key: publicKey,
      taken: this.#taken,
      failure: this.#failure ?? attempts.failureWith(view.values),
      tried: this.#tried,
      ...(salt !== undefined && servers.digests(salt)),
      facts: Object.fromEntries(takers.flatMap((taker) => Object.entries(taker.facts?.() ?? {}))),
    };
    return (
      JSON.stringify(report) !== JSON.stringify(own?.report) &&
      (await cluster.put(view, `member/${view.self}`, report))
    );
  }

  /** Seals the values again when members have come or gone, and drops the reports of those that have gone. */
  async #followMembers(view: View): Promise<boolean> {
    const { cluster } = this.#options;
    const logged = recordIn(view.records, "values");
    if (logged === undefined || logged.revision < view.revision || (isOpen(view) && !isSealedToMembers(view)))
      return await cluster.sealFor(view, { salt: randomBytes(32).toString("base64url"), ...view.values });
    const gone = view.records
      .map(({ name }) => /^member\/(.+)/.exec(name)?.[1])
      .find((id) => id !== undefined && !view.members.some((member) => member.id === id));
    return gone !== undefined && (await cluster.put(view, `member/${gone}`, undefined));
  }
}
