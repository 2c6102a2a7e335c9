// The seed first draws what kind of life it is. A few kinds of fault that keep meeting each other find more than all of them
// thinly spread (Groce et al., "Swarm Testing", 2012), and tiny limits make common what is rare in a real book.
import type { Dice } from "../runtime/dice.ts";
import type { Limits } from "../runtime/world.ts";
import { ACTS, CHANGES_OF_MEMBERS } from "./acts.ts";
import { FAULTS, FAULTS_OF_CLUSTERS, FAULTS_OF_DATABASES } from "./faults.ts";
import { EPISODES } from "./episodes.ts";

/** The names of a table, each with its rate. */
export type Rates = readonly (readonly [weight: number, name: string])[];

export interface Kind {
  readonly machines: number;
  readonly hasDatabase: boolean;
  readonly hasFeed: boolean;
  readonly faults: Rates;
  readonly acts: Rates;
  /** One of the rounds is this episode, if there is one. */
  readonly episode: string | undefined;
  readonly limits: Limits;
  /** The archive takes every settled game at once, in segments of so many rows. */
  readonly archiveRows: number | undefined;
}

/** @param wanted the number of machines, instead of the one that is drawn */
export function drawKind(dice: Dice, wanted: number | undefined): Kind {
  // Five machines take most CPU time, and find little that three do not.
  const drawn = dice.weighted([
    [5, 1],
    [10, 3],
    [1, 5],
  ]);
  const machines = wanted ?? drawn;
  const isCluster = machines > 1;
  const hasDatabase = dice.chance(0.6) || isCluster;
  const ratesOf = (table: object, kinds: number): Rates =>
    dice.some(Object.keys(table), kinds).map((name) => [dice.between(1, 5), name]);
  const faults = { ...FAULTS, ...(isCluster && FAULTS_OF_CLUSTERS), ...(hasDatabase && FAULTS_OF_DATABASES) };
  const episodes = Object.keys(EPISODES).filter((name) => isCluster || !EPISODES[name]!.needsCluster);
  return {
    machines,
    hasDatabase,
    hasFeed: dice.chance(0.6),
    faults: ratesOf(faults, dice.between(3, 7)),
    acts: ratesOf({ ...ACTS, ...(isCluster && CHANGES_OF_MEMBERS) }, dice.between(3, 6)),
    episode: dice.chance(0.6) ? dice.pick(episodes) : undefined,
    limits: drawLimits(dice),
    archiveRows: dice.chance(0.5) ? dice.between(4, 64) : undefined,
  };
}

function drawLimits(dice: Dice): Limits {
  return {
    log: {
      segmentBytes: dice.between(1 << 14, 1 << 18),
      ...(dice.chance(0.75) && {
        snapshotAfterBytes: dice.between(2_000, 20_000),
        trailingLogBytes: dice.between(1_000, 20_000),
      }),
    },
    ...(dice.chance(0.85) && { leaseMs: dice.between(15_000, 25_000) }),
    ...(dice.chance(0.5) && { backupSnapshotMs: dice.between(5_000, 60_000) }),
    trialMs: dice.between(4_000, 10_000),
  };
}

export function describeKind({ faults, acts, limits, ...rest }: Kind): string {
  const listed = (rates: Rates): string => rates.map(([weight, name]) => `${name} (${weight})`).join(", ");
  return [JSON.stringify({ ...rest, ...limits }), `faults: ${listed(faults)}`, `acts: ${listed(acts)}`].join(
    "\n",
  );
}
