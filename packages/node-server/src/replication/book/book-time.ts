// The book's time never goes back. After all clocks were ahead, it stands still until real time has reached it.
// This file makes that visible in the log and in refusals.
import type { Job } from "@quorumbook/server-kit";
import type { Refusal } from "../../contract/problem-codes.ts";
import type { ReplicatedLog } from "../log/replicated-log.ts";
import type { BettingStateMachine } from "./betting-state-machine.ts";

interface Timed {
  readonly machine: BettingStateMachine;
  readonly log: ReplicatedLog;
}

const MINUTE_MS = 60_000;
const CHECK_EVERY_MS = 1_000;

/** Returns how far the book's time is ahead of the members' clocks, or 0 if it is not. */
export function bookAheadMs({ machine, log }: Timed): number {
  return machine.opened ? Math.max(0, machine.book.at - log.now()) : 0;
}

/** Reports once each time that the book gets ahead of the clocks. */
export function bookTimeJob(timed: Timed, report: (message: string) => void): Job {
  let wasAhead = false;
  const run = (): void => {
    const note = clockNote(timed);
    if (note !== undefined && !wasAhead)
      report(`${note} See "A clock was ahead" in docs/operate/outages.md.`);
    wasAhead = note !== undefined;
  };
  return {
    name: "book-time",
    purpose: "compare the book's time with the clocks",
    subject: "clock",
    everyMs: CHECK_EVERY_MS,
    run,
  };
}

/** Adds the cause to a refusal that the book's wrong time may have produced. */
export function withClockNote(refusal: Refusal, timed: Timed): Refusal {
  const errors = (refusal.facts?.["errors"] ?? []) as readonly { readonly path: string }[];
  const isAboutTime = errors.some(({ path }) => /closesAt|startsAt|revealBy/.test(path));
  const note = isAboutTime ? clockNote(timed) : undefined;
  return note === undefined
    ? refusal
    : { ...refusal, detail: `${refusal.detail.replace(/\.$/, "")}. ${note}` };
}

function clockNote(timed: Timed): string | undefined {
  const aheadMs = bookAheadMs(timed);
  if (aheadMs < MINUTE_MS) return undefined;
  const at = new Date(timed.machine.book.at).toISOString();
  return `The book's time is ${at}, ${Math.round(aheadMs / MINUTE_MS)} min ahead of the servers' clocks. All earlier times count as past.`;
}
