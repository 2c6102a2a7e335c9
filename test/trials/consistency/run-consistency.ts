import { hasViolations } from "@quorumbook/test-support";
import { seededRandom } from "../crowd/random.ts";
import type { TrialSystem } from "../system/trial-system.ts";
import { checkBalances, checkStreams } from "./check-streams.ts";
import { keepDetails } from "./keep-details.ts";
import { Nemesis } from "./nemesis.ts";
import { type Conclusion, RecordedCrowd } from "./recorded-crowd.ts";
import { Subscriber } from "./subscriber.ts";

/** So many clients also follow their streams through the client library. */
const SUBSCRIBERS = 12;

export interface ConsistencyOptions {
  readonly seconds: number;
  readonly seed: number;
  readonly clients: number;
}

export interface ConsistencyReport {
  readonly seed: number;
  readonly seconds: number;
  readonly clients: number;
  readonly operations: number;
  /** Attempts by outcome. */
  readonly writes: Readonly<Record<string, number>>;
  readonly reads: Readonly<Record<string, number>>;
  readonly segments: number;
  readonly messages: number;
  readonly disturbances: Nemesis["counts"];
  readonly digestsEqual: boolean;
  readonly faults: readonly string[];
  readonly passed: boolean;
}

/** Runs random clients while leaders are killed and paused, and checks all answers. */
export async function runConsistency(
  system: TrialSystem,
  { seconds, seed, clients }: ConsistencyOptions,
  say: (line: string) => void,
): Promise<ConsistencyReport> {
  const crowd = await RecordedCrowd.gather(system, { clients, seed, atEntry: true }, say);
  const disturbances: { at: number; what: string }[] = [];
  const nemesis = new Nemesis(system, seededRandom(seed + 2), (what) => {
    disturbances.push({ at: performance.now(), what });
    say(what);
  });
  const subscribers = crowd.sessions.slice(-SUBSCRIBERS).map((session) => new Subscriber(session));
  const endsAt = performance.now() + seconds * 1_000;
  const over = (): boolean => performance.now() >= endsAt;
  try {
    await Promise.all([crowd.run(over), nemesis.run(over)]);
    const conclusion = await withSubscribers(await crowd.conclude(), subscribers);
    const report = reportOf({ seconds, seed, clients }, nemesis.counts, conclusion);
    if (!report.passed)
      say(`all that the clients saw is kept in ${await keepDetails(conclusion, disturbances)}`);
    return report;
  } catch (error) {
    crowd.checkAnswers();
    throw error;
  } finally {
    for (const subscriber of subscribers) subscriber.stop();
  }
}

/** Adds the subscribers' streams to the history, and compares all streams with each other and with the ledgers. */
async function withSubscribers(
  conclusion: Conclusion,
  subscribers: readonly Subscriber[],
): Promise<Conclusion> {
  const { history } = conclusion;
  const followed = await Promise.all(subscribers.map((subscriber) => subscriber.finish(history)));
  const segments = [...history.segments, ...followed.flat()];
  const faults = [
    ...conclusion.faults,
    ...checkStreams(segments),
    ...checkBalances(segments, history.ledgers),
  ];
  return { ...conclusion, history: { ...history, segments }, faults: [...new Set(faults)] };
}

function reportOf(
  options: ConsistencyOptions,
  disturbances: Nemesis["counts"],
  { history: { operations, segments }, digestsEqual, faults }: Conclusion,
): ConsistencyReport {
  const writes: Record<string, number> = {};
  const reads: Record<string, number> = {};
  for (const operation of operations) {
    if (operation.type === "write") {
      const { outcome } = operation;
      const name = "code" in outcome ? `${outcome.type}: ${outcome.code}` : outcome.type;
      writes[name] = (writes[name] ?? 0) + 1;
    } else {
      const name = operation.linearizable ? "linearizable" : operation.minIndex > 0 ? "own writes" : "local";
      reads[name] = (reads[name] ?? 0) + 1;
    }
  }
  return {
    ...options,
    operations: operations.length,
    writes,
    reads,
    segments: segments.length,
    messages: segments.reduce((sum, { messages }) => sum + messages.length, 0),
    disturbances,
    digestsEqual,
    faults,
    passed: faults.length === 0 && digestsEqual && !hasViolations(),
  };
}
