import type { RaftCore } from "../../core/raft-core.ts";
import type { Verdict } from "../../core/verdict.ts";
import { RaftError } from "../../errors.ts";
import type { Halt } from "../../set-aside.ts";
import type { Report } from "../../transport/halt-message.ts";
import type { NodeId } from "../../units.ts";
import { awaitedIn, type Case, judge, missingIn, obstaclesIn, passerIn, standing } from "./judge.ts";
import type { Verdicts } from "./verdicts.ts";

export interface HearingHost {
  readonly nodeId: NodeId;
  readonly core: RaftCore;
  readonly verdicts: Verdicts;
  /** A member that has said nothing for so long is out of reach. */
  readonly silentMs: number;
  readonly nowMs: () => number;
  readonly ownReport: () => Report;
  readonly isOverLimit: () => boolean;
  readonly send: (to: NodeId, report: Report) => void;
  readonly append: (verdict: Verdict) => void;
  readonly warn: (message: string) => void;
}

/** An operator's call that waits for the verdict. */
interface Order {
  readonly deadlineMs: number;
  readonly resolve: () => void;
  readonly reject: (error: RaftError) => void;
}

/**
 * The members' reports about a failed entry, and the leader's verdict on them. A report is a promise to wait for that
 * verdict, so it stays true however late it arrives.
 */
export class Hearing {
  readonly #host: HearingHost;
  readonly #heard = new Map<NodeId, { readonly report: Report; readonly atMs: number }>();
  /** When this node began to send its report. */
  #sinceMs: number | undefined;
  #order: Order | undefined;
  #warning = "";

  constructor(host: HearingHost) {
    this.#host = host;
  }

  get halt(): Halt | undefined {
    const known = this.#case();
    return known && { ...known.failure, obstacles: obstaclesIn(known), missing: missingIn(known) };
  }

  /** Sends this node's report, and looks at the case again. Does nothing unless the node is halted. */
  pump(): void {
    const { nodeId, nowMs, silentMs } = this.#host;
    const known = this.#case();
    if (known === undefined) return;
    this.#sinceMs ??= nowMs();
    if (nowMs() - this.#sinceMs >= silentMs) this.#warn(known);
    if (this.#order !== undefined) this.#checkOrder(this.#order, known);
    for (const member of known.members) if (member !== nodeId) this.#send(member);
    this.#judge(known, this.#order !== undefined);
  }

  onReport(from: NodeId, report: Report): void {
    const { nowMs, ownReport, verdicts, append } = this.#host;
    const own = ownReport();
    const index = report.failure?.index;
    if (own.failure !== undefined) {
      // A late frame must not undo what a member has passed.
      const passed = Math.max(report.passed, this.#heard.get(from)?.report.passed ?? 0);
      this.#heard.set(from, { report: { ...report, passed }, atMs: nowMs() });
      this.#judge(this.#case() as Case, index === own.failure.index && report.isOrdered === true);
    }
    // The sender learns of an existing verdict from the log.
    if (index === undefined || verdicts.has(index)) return;
    if (own.failure === undefined) this.#send(from);
    if (own.passed >= index) append(standing(index, own));
  }

  /** An operator wants the entry set aside. Resolves once that is committed. */
  order(index: number, timeoutMs: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const { failure, passed } = this.#host.ownReport();
      if (passed >= index)
        throw refusal(`this node ${failure?.index === index ? "can apply" : "has passed"} entry ${index}`);
      if (failure?.index !== index) throw refusal(`this node has not failed at entry ${index}`);
      if (this.#order !== undefined)
        throw new RaftError("RAFT_CONFIG_IN_PROGRESS", "a decision is under way");
      this.#order = { deadlineMs: this.#host.nowMs() + timeoutMs, resolve, reject };
      this.pump();
    });
  }

  /** The halt is over. @param verdict unknown if a snapshot has ended it, or the node stops */
  close(verdict?: Verdict): void {
    const order = this.#order;
    [this.#order, this.#sinceMs, this.#warning] = [undefined, undefined, ""];
    this.#heard.clear();
    if (verdict === undefined) order?.reject(unknownOutcome());
    else if (verdict.setAside === undefined)
      order?.reject(refusal(`a member has passed entry ${verdict.index}`));
    else order?.resolve();
  }

  #checkOrder({ deadlineMs, reject }: Order, known: Case): void {
    const passer = passerIn(known);
    if (passer === undefined && this.#host.nowMs() < deadlineMs) return;
    this.#order = undefined;
    const awaited = awaitedIn(known).join(", ");
    if (passer !== undefined) reject(refusal(`${passer} has passed entry ${known.failure.index}`));
    else if (awaited === "") reject(unknownOutcome());
    else
      reject(
        unknownOutcome(
          `${awaited} has not reached the entry yet, and may be running. Wait for it, or stop it`,
        ),
      );
  }

  #judge(known: Case, isOrdered: boolean): void {
    const verdict = judge(known, isOrdered);
    if (verdict !== undefined) this.#host.append(verdict);
  }

  #warn(known: Case): void {
    const obstacles = obstaclesIn(known).join("; ");
    if (obstacles === this.#warning) return;
    this.#warning = obstacles;
    if (obstacles !== "")
      this.#host.warn(
        `entry ${known.failure.index} is not quarantined without an operator, because ${obstacles}`,
      );
  }

  #send(to: NodeId): void {
    this.#host.send(to, { ...this.#host.ownReport(), ...(this.#order && { isOrdered: true }) });
  }

  #case(): Case | undefined {
    const { nodeId, core, silentMs } = this.#host;
    const own = this.#host.ownReport();
    const { failure } = own;
    if (failure === undefined) return undefined;
    const nowMs = this.#host.nowMs();
    const latest = core.configurationAt(core.log.lastIndex);
    const members = latest.configuration.members.map((member) => member.nodeId);
    const heardMs = (member: NodeId): number => this.#heard.get(member)?.atMs ?? this.#sinceMs ?? nowMs;
    return {
      failure,
      members,
      membersChanged: latest.index > failure.index,
      reports: new Map([...this.#heard].map(([member, { report }]) => [member, report])).set(nodeId, own),
      silent: members.filter((member) => nowMs - heardMs(member) >= silentMs),
      isOverLimit: this.#host.isOverLimit(),
    };
  }
}

function refusal(why: string): RaftError {
  return new RaftError("RAFT_MEMBERSHIP_INVALID", why);
}

function unknownOutcome(why = "a majority of the members must run"): RaftError {
  return new RaftError("RAFT_OUTCOME_UNKNOWN", `no decision was committed in time: ${why}`);
}
