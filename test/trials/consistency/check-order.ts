// Checks real-time order: a request that starts after an answer comes later in the log.
import type { Operation, Outcome, Write } from "./history.ts";

/**
 * An answer with index N proves that N was committed. A later write must get a higher index, and a later linearizable
 * read at least N.
 */
export function checkOrder(operations: readonly Operation[]): string[] {
  return [...checkRealTime(operations), ...checkKeys(operations)];
}

function checkRealTime(operations: readonly Operation[]): string[] {
  const faults: string[] = [];
  const firstOf = firstAttempts(operations);
  const begun = operations.toSorted((a, b) => a.invokedAt - b.invokedAt);
  const ended = operations.toSorted((a, b) => a.returnedAt - b.returnedAt);
  let told = 0;
  let at = 0;
  for (const operation of begun) {
    for (; at < ended.length; at += 1) {
      const earlier = ended[at];
      if (earlier === undefined || earlier.returnedAt >= operation.invokedAt) break;
      told = Math.max(told, acknowledgedIndex(earlier));
    }
    if (operation.type === "read") {
      if (operation.linearizable && operation.index < told) {
        faults.push(
          `a linearizable read at ${operation.node} is of ${operation.index}, after ${told} was told`,
        );
      }
      continue;
    }
    // A repeat has the index of the first attempt.
    if (firstOf.get(keyOf(operation)) !== operation) continue;
    const decided = decidedAt(operation);
    if (decided !== undefined && decided <= told) {
      faults.push(`${operation.key} was decided at ${decided}, though begun after ${told} was told`);
    }
  }
  return faults;
}

/** One key has one outcome, and one index has one key. */
function checkKeys(operations: readonly Operation[]): string[] {
  const faults: string[] = [];
  const outcomes = new Map<string, Outcome>();
  const keys = new Map<number, string>();
  for (const operation of operations) {
    if (operation.type !== "write") continue;
    const { outcome } = operation;
    const decided = decidedAt(operation);
    if (decided === undefined) continue;
    const key = keyOf(operation);
    const before = outcomes.get(key) ?? outcome;
    if (decisionOf(before) !== decisionOf(outcome) && ![before, outcome].every(mayComeFromArchive))
      faults.push(`${key} was answered ${decisionOf(before)} and ${decisionOf(outcome)}`);
    outcomes.set(key, outcome);
    const other = keys.get(decided) ?? key;
    if (other !== key) faults.push(`${other} and ${key} were both decided at ${decided}`);
    keys.set(decided, key);
    if (outcome.type === "accepted" && outcome.index < decided) {
      faults.push(`${key} was answered at ${outcome.index}, before ${decided} where it was decided`);
    }
  }
  return faults;
}

/** What every repeat must say. A repeated refusal has the current facts, which `checkRefusals` checks. */
function decisionOf(outcome: Outcome): string {
  if (outcome.type !== "refused") return JSON.stringify({ ...outcome, index: 0 });
  return JSON.stringify({ code: outcome.code, commandIndex: outcome.commandIndex });
}

/** A new bet on an archived game does not use up its key, so each attempt is refused by an entry of its own. */
function mayComeFromArchive(outcome: Outcome): boolean {
  return outcome.type === "refused" && outcome.isAfterResult === true && outcome.isReplay !== true;
}

function firstAttempts(operations: readonly Operation[]): ReadonlyMap<string, Write> {
  const first = new Map<string, Write>();
  for (const operation of operations) {
    if (operation.type !== "write") continue;
    const known = first.get(keyOf(operation));
    if (known === undefined || operation.invokedAt < known.invokedAt) first.set(keyOf(operation), operation);
  }
  return first;
}

/** The index that an answer proves to be committed, or 0. */
export function acknowledgedIndex(operation: Operation): number {
  if (operation.type === "read") return operation.index;
  const { outcome } = operation;
  return outcome.type === "accepted" ? outcome.index : (decidedAt(operation) ?? 0);
}

function decidedAt({ outcome }: Write): number | undefined {
  return outcome.type === "accepted" || outcome.type === "refused" ? outcome.commandIndex : undefined;
}

function keyOf({ client, key }: Write): string {
  return `${client} ${key}`;
}
