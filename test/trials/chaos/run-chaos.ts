import { createHash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "@quorumbook/system/command";
import { noteViolation } from "@quorumbook/test-support";
import type { History, Row } from "../consistency/history.ts";
import { keepDetails } from "../consistency/keep-details.ts";
import { readLedgers } from "../consistency/read-ledgers.ts";
import { ENTRY, RecordedCrowd } from "../consistency/recorded-crowd.ts";
import { type Random, seededRandom } from "../crowd/random.ts";
import type { Session } from "../crowd/session.ts";
import type { ChaosSystem } from "./chaos-system.ts";
import { countUnknown, type Event, measureImpact, type Impact } from "./events.ts";
import type { Fault } from "./faults.ts";
import { type ScheduledFault, planRound } from "./schedule.ts";

export interface ChaosOptions {
  readonly minutes: number;
  readonly seed: number;
  readonly clients: number;
  readonly faults: readonly Fault[];
}

export interface ChaosOutcome {
  readonly rounds: number;
  readonly felt: readonly Impact[];
  readonly operations: number;
  readonly acknowledged: number;
  readonly streams: { readonly connections: number; readonly messages: number };
  /** Keys that had an unknown outcome: all, those resolved by a retry, and those left unresolved on purpose. */
  readonly open: { readonly keys: number; readonly found: number };
  readonly digestsEqual: boolean;
  readonly violations: readonly string[];
}

/** How long the nodes may take to serve again, all of them, in ms. */
const RECOVERY_MS = 60_000;
/** Before the first fault of a round, in ms. */
const BEFORE_MS = 1_000;
/** No round starts with less time left, because no fault would fit into it. */
const SHORTEST_ROUND_MS = 10_000;

/** A client's ledger as it was at the end of its round. */
interface LedgerCheckpoint {
  readonly session: Session;
  readonly rows: number;
  readonly hash: string;
}

/** Injects faults in rounds, under load. Each round runs every fault once, then all checks. */
export async function runChaos(
  system: ChaosSystem,
  { minutes, seed, clients, faults }: ChaosOptions,
  say: (line: string) => void,
): Promise<ChaosOutcome> {
  const random = seededRandom(seed);
  // Now, so that no fault has to wait for it.
  await system.operator();
  const endsAt = performance.now() + minutes * 60_000;
  const kept: LedgerCheckpoint[] = [];
  const total = { rounds: 0, operations: 0, acknowledged: 0, connections: 0, messages: 0, keys: 0, found: 0 };
  const felt: Impact[] = [];
  const violations: string[] = [];
  let digestsEqual = true;
  /** A node did not come back, so its book cannot be checked. */
  let gone = false;
  do {
    total.rounds += 1;
    say(`round ${total.rounds}`);
    const people = { clients, seed: random.int(0, 1 << 30), atEntry: true };
    const crowd = await RecordedCrowd.gather(system, people, say);
    const events: Event[] = [];
    let over = false;
    const disturb = async (): Promise<void> => {
      try {
        await sleep(BEFORE_MS);
        for (const scheduled of planRound(faults, random)) {
          if (performance.now() >= endsAt || gone) break;
          const event = await injectFault(scheduled, system, random, say);
          if (event.recoveredAt === Number.POSITIVE_INFINITY) {
            gone = true;
            violations.push(
              `after ${event.fault} (${event.what}) not every node served within ${RECOVERY_MS / 1000} s`,
            );
          } else events.push(event);
        }
      } finally {
        over = true;
      }
    };
    const breakOff = (error: unknown): never => {
      crowd.checkAnswers();
      throw error;
    };
    await Promise.all([crowd.run(() => over), disturb()]).catch(breakOff);
    if (gone) {
      violations.push(...crowd.checkAnswers());
      felt.push(
        ...measureImpact(
          events,
          crowd.clients.flatMap(({ operations }) => operations),
          ENTRY,
        ),
      );
      break;
    }
    const concluded = await crowd.conclude().catch(breakOff);
    const { history, faults: found } = concluded;
    felt.push(...measureImpact(events, history.operations, ENTRY));
    count(total, history);
    violations.push(...found.map((fault) => `round ${total.rounds}: ${fault}`));
    digestsEqual &&= concluded.digestsEqual;
    for (const fault of found) say(`VIOLATION: ${fault}`);
    if (found.length > 0) say(`all that the clients saw is kept in ${await keepDetails(concluded, events)}`);
    kept.push(...keep(crowd.sessions, history));
  } while (performance.now() < endsAt - SHORTEST_ROUND_MS);
  if (total.rounds > 1 && !gone) {
    say(`the books of all ${total.rounds} rounds are read once more …`);
    violations.push(...(await compareCheckpoints(kept, system)));
  }
  const { rounds, operations, acknowledged, connections, messages, keys, found } = total;
  return {
    rounds,
    felt,
    operations,
    acknowledged,
    streams: { connections, messages },
    open: { keys, found },
    digestsEqual,
    violations,
  };
}

/** Begins a fault, holds it, heals it, and waits until every node serves. */
async function injectFault(
  { fault, holdMs, calmMs }: ScheduledFault,
  system: ChaosSystem,
  random: Random,
  say: (line: string) => void,
): Promise<Event> {
  // Find the leader before the measurement starts.
  await system.leader();
  const begunAt = performance.now();
  const { what, heal, longestWaitMs } = await fault.begin(system, random);
  await sleep(holdMs);
  await heal();
  const healedAt = performance.now();
  const whole = await until(() => system.isWhole(), RECOVERY_MS);
  const recoveredAt = whole === true ? performance.now() : Number.POSITIVE_INFINITY;
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
  say(
    `${fault.name}: ${what}; held ${seconds(healedAt - begunAt)}, whole ${seconds(recoveredAt - healedAt)} later`,
  );
  await sleep(calmMs);
  return {
    fault: fault.name,
    what,
    begunAt,
    healedAt,
    recoveredAt,
    ownWaitMs: (await longestWaitMs?.()) ?? 0,
  };
}

function count(
  total: {
    operations: number;
    acknowledged: number;
    connections: number;
    messages: number;
    keys: number;
    found: number;
  },
  { operations, segments }: History,
): void {
  total.operations += operations.length;
  total.acknowledged += operations.filter(
    (operation) => operation.type === "write" && operation.outcome.type === "accepted",
  ).length;
  total.connections += segments.length;
  total.messages += segments.reduce((sum, { messages }) => sum + messages.length, 0);
  const { keys, found } = countUnknown(operations);
  total.keys += keys;
  total.found += found;
}

function keep(sessions: readonly Session[], { ledgers }: History): LedgerCheckpoint[] {
  return sessions.map((session) => {
    const [rows = []] = ledgers.get(session.username)?.values() ?? [];
    return { session, rows: rows.length, hash: hashOf(rows) };
  });
}

/** Each ledger must still begin with the rows that it had at the end of its round. */
async function compareCheckpoints(kept: readonly LedgerCheckpoint[], system: ChaosSystem): Promise<string[]> {
  const [one] = await system.origins();
  if (one === undefined) return [];
  // All digests are equal, so one node is enough.
  const ledgers = await readLedgers(
    kept.map(({ session }) => session),
    new Map([one]),
    0,
  );
  return kept.flatMap(({ session: { username }, rows, hash }) => {
    const now = ledgers.get(username)?.get(one[0]) ?? [];
    return hashOf(now.slice(0, rows)) === hash
      ? []
      : [noteViolation("lost or doubled write", `${username}'s ledger is not what it was after its round`)];
  });
}

function hashOf(rows: readonly Row[]): string {
  return createHash("sha256").update(JSON.stringify(rows)).digest("hex");
}
