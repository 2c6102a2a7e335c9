// Decides which values this machine runs with: the cluster's, a proposal that it tries first, or the last ones that worked.
// It outlasts a restart of all servers, but not the process. So after a crash, no machine starts with a proposal.
import { isDeepStrictEqual } from "node:util";
import { backoffMs, type MemberReport } from "@quorumbook/server-kit";
import { isSetting } from "../../config/env-file.ts";
import { unlessDiskFails } from "../../processes/log-file.ts";
import type { View } from "./cluster-values.ts";
import { type Held, readPast, type Values, writePast } from "./held-files.ts";
import { adoptionIn, edited, openProposalIn, type Proposal } from "./proposal.ts";

/** Each new attempt takes the machine out of service for a moment, so the pause doubles from five minutes to a day. */
const RETRY_MS = 300_000;
const RETRY_MS_MAX = 86_400_000;

/** The cluster's settings have failed here. */
interface Setback {
  readonly change: string;
  readonly failure: NonNullable<MemberReport["failure"]>;
  readonly count: number;
  /** The machine falls back until this monotonic time. Undefined while it tries again. */
  retryAt: number | undefined;
}

export class Attempts {
  readonly #dataDir: string;
  readonly #revertible: readonly string[];
  readonly #say: (line: string) => void;
  #own: { readonly id: string; readonly failure?: string } | undefined;
  #setback: Setback | undefined;

  /** @param revertible only these settings may go back once the cluster has adopted a change */
  constructor(dataDir: string, revertible: readonly string[], say: (line: string) => void) {
    this.#dataDir = dataDir;
    this.#revertible = revertible;
    this.#say = say;
  }

  valuesFor({ values }: Held): Values {
    const proposal = this.triedIn(values);
    if (proposal !== undefined) return edited(values, proposal.edits);
    return this.#setbackOf(values)?.retryAt === undefined ? values : this.#fallbackOf(values);
  }

  /** Returns the proposal that this machine is trying. */
  triedIn(values: Values): Proposal | undefined {
    const proposal = openProposalIn(values);
    return proposal?.id === this.#own?.id && this.#own?.failure === undefined ? proposal : undefined;
  }

  failureOf({ id }: Proposal): string | undefined {
    return this.#own?.id === id ? this.#own.failure : undefined;
  }

  /** Says why this machine has fallen back from these values. */
  failureWith(values: Values): MemberReport["failure"] {
    return this.#setbackOf(values)?.failure;
  }

  /** Takes up a proposal that names this machine, or a failed change that is due again. */
  follow({ values, self, members }: View): void {
    const proposal = openProposalIn(values);
    if (proposal?.first === self && proposal.id !== this.#own?.id) this.#begin(proposal);
    const setback = this.#setback;
    const canBeSpared = proposal === undefined && members.every(({ isReachable }) => isReachable);
    if (setback?.retryAt !== undefined && canBeSpared && performance.now() > setback.retryAt)
      setback.retryAt = undefined;
  }

  /** Whether `valuesFor(held)` has settings of the cluster that this machine could exchange for those that last worked. */
  canFallBack({ values }: Pick<Held, "values">): boolean {
    return (
      this.#setbackOf(values)?.retryAt === undefined && !isDeepStrictEqual(this.#fallbackOf(values), values)
    );
  }

  /** The servers have not started with `valuesFor(held)`. Returns whether that now gives other values. */
  fail({ values, revision }: Held, reason: string): boolean {
    const [proposal, last] = [this.triedIn(values), this.#setbackOf(values)];
    if (proposal !== undefined) this.#own = { id: proposal.id, failure: reason };
    else if (!this.canFallBack({ values })) return false;
    else {
      const count = (last?.count ?? 0) + 1;
      const failure = { revision: last?.failure.revision ?? revision, reason };
      const retryAt = performance.now() + backoffMs(count, RETRY_MS, RETRY_MS_MAX);
      this.#setback = { change: changeOf(values), failure, count, retryAt };
    }
    this.#say(
      `the new settings fail here, so this machine goes back to the last ones that worked: ${reason}`,
    );
    return true;
  }

  /** The servers serve with `valuesFor(held)`. */
  succeed({ values }: Held): void {
    if (this.triedIn(values) !== undefined || this.#setbackOf(values)?.retryAt !== undefined) return;
    this.#setback = undefined;
    const served = Object.fromEntries(this.#revertible.map((name) => [name, values[name] ?? null]));
    const past = readPast(this.#dataDir);
    if (!isDeepStrictEqual(past.served, served))
      unlessDiskFails(() => writePast(this.#dataDir, { ...past, served }));
  }

  /** A proposal gets one attempt, because it may be what has ended the last process. */
  #begin({ id }: Proposal): void {
    const past = readPast(this.#dataDir);
    if (past.proposal === id) this.#own = { id, failure: "the machine stopped while it tried the change" };
    else {
      writePast(this.#dataDir, { ...past, proposal: id });
      this.#own = { id };
    }
  }

  #setbackOf(values: Values): Setback | undefined {
    return this.#setback?.change === changeOf(values) ? this.#setback : undefined;
  }

  #fallbackOf(values: Values): Values {
    return edited(values, readPast(this.#dataDir).served ?? {});
  }
}

/** This changes with every `settings set`, even of the same value, but not with a rotation. */
function changeOf(values: Values): string {
  return JSON.stringify([adoptionIn(values)?.id, Object.entries(values).filter(([name]) => isSetting(name))]);
}
