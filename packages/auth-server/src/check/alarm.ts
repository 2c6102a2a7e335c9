// Mails the admins when the problems of `quorumbook check` change.
import { hash } from "node:crypto";
import { describeList, type Item } from "@quorumbook/server-kit";
import { StoreError } from "../errors.ts";
import type { Outbox } from "../mail/outbox.ts";
import type { Clock } from "../units.ts";

const HOUR_MS = 3_600_000;
/** A fault that comes and goes must not fill a mailbox. The state after the last change is mailed later. */
export const MAILS_AN_HOUR_MAX = 12;
/** The problems that were mailed are off the list, but perhaps only because nobody could look. */
const UNKNOWN = "unknown";

export interface AlarmParts {
  readonly findings: () => Promise<readonly Item[]>;
  /** Both of these throw StoreError while the database is away. */
  readonly audience: () => Promise<Audience>;
  /** Whether no other auth-server has just sent the mail of this name. */
  readonly isMyTurn: (name: string) => Promise<boolean>;
  readonly outbox: Pick<Outbox, "post">;
  readonly clock: Clock;
  readonly onFailure: (reason: string) => void;
}

interface Audience {
  readonly siteName: string;
  readonly addresses: readonly string[];
}

export class Alarm {
  readonly #parts: AlarmParts;
  /** Each of these two names a set of problems. */
  #seen = "";
  #mailed = "";
  #mailedAt: number[] = [];
  /** The last one that was read, because a dead database is among the things to tell. */
  #audience: Audience = { siteName: "", addresses: [] };

  constructor(parts: AlarmParts) {
    this.#parts = parts;
  }

  /** A change counts once two looks in a row have seen it, so a restart or an election mails nobody. */
  async look(): Promise<void> {
    const { findings, audience, isMyTurn, outbox, clock, onFailure } = this.#parts;
    const found = await findings();
    const problems = found.filter(({ isProblem }) => isProblem);
    const state = this.#stateOf(found);
    const hasLasted = state === this.#seen;
    this.#seen = state;
    this.#audience = await audience().catch(withoutDatabase(this.#audience));
    const { siteName, addresses } = this.#audience;
    this.#mailedAt = this.#mailedAt.filter((at) => Math.abs(clock() - at) < HOUR_MS);
    if (!hasLasted || state === this.#mailed) return;
    if (addresses.length === 0 || this.#mailedAt.length >= MAILS_AN_HOUR_MAX) return;
    const change = hash("sha256", JSON.stringify([this.#mailed, state]));
    this.#mailed = state;
    this.#mailedAt.push(clock());
    if (!(await isMyTurn(`check ${change}`).catch(withoutDatabase(true)))) return;
    const subjects = [...new Set(problems.map(({ subject }) => subject))].join(", ");
    const relief = state === UNKNOWN ? "not everything could be checked" : "all is well again";
    const subject = `${siteName}: ${subjects === "" ? relief : `something is wrong with ${subjects}`}`;
    const text = `${describeList(found.filter(({ level }) => level !== "advice"))}\n\nYou get this mail as an admin of ${siteName}, whenever the problems change.\n`;
    for (const to of addresses) outbox.post({ to, siteName, subject, text }, onFailure);
  }

  #stateOf(found: readonly Item[]): string {
    const ids = found.filter(({ isProblem }) => isProblem).map(({ id }) => id);
    if (ids.length > 0) return ids.toSorted().join("\n");
    return this.#mailed !== "" && found.some(({ level }) => level === "unchecked") ? UNKNOWN : "";
  }
}

function withoutDatabase<Value>(instead: Value): (error: unknown) => Value {
  return (error) => {
    if (error instanceof StoreError) return instead;
    throw error;
  };
}
