// A demonstration (`quorumbook start --demo`) as `GET /api/demo` describes it.

export interface DemoNode {
  readonly name: string;
  readonly state: "up" | "paused" | "waiting" | "down";
  readonly restarts: number;
  /** `unknown` while the node does not answer. */
  readonly role?: "leader" | "follower" | "candidate" | "learner" | "unknown";
  /** The last entry of the log that it has applied; null while it does not answer. */
  readonly logIndex?: number | null;
  /** How many single bets its book has; null while it does not answer. */
  readonly bets?: number | null;
  /** How many multiples its book has, if it answers and has any. */
  readonly multiples?: number;
  /** Its process runs, and has not answered yet. */
  readonly isStarting?: true;
  /** It was taken out of the cluster. */
  readonly isRemoved?: true;
}

/** What the bettors of a demonstration have seen so far. */
export interface DemoFigures {
  readonly running: boolean;
  /** Bets that were answered 201. */
  readonly accepted: number;
  /** Of those, in the last second. */
  readonly acceptedPerSecond: number;
  readonly inFlight: number;
  /** Bets whose answer was lost or open, so that they had to be asked for again under their key. */
  readonly unknown: number;
  /** Of those, bets whose outcome is known by now. */
  readonly resolved: number;
  readonly refused: number;
  /** Answered 201 and not in the book. */
  readonly lost: number;
  /** In the book more often than they were answered. */
  readonly doubled: number;
  /** Accepted bets that were compared with the book. */
  readonly checked: number;
  /** Of the bets answered in the last second, in ms; null if there was none. */
  readonly latencyMs: { readonly p50: number; readonly p99: number } | null;
}

export interface DemoState {
  readonly nodes: readonly DemoNode[];
  readonly load: DemoFigures;
  /** How often `POST /api/demo/kill-leader` has killed a leader. */
  readonly kills?: number;
  /** The last time that a request of the page has killed or paused a leader. */
  readonly lastKill?: DemoKill | null;
  /** The round of the season that began last, from 1. */
  readonly round?: number;
  readonly rounds?: number;
  /** After a plain start: the game that the simulated customers bet on now. */
  readonly crowdAt?: number | null;
  /** After a plain start: the user ids of the simulated customers, whose bets `load` counts. */
  readonly crowdIds?: readonly string[];
  /** In a room: where phones can reach it, the likeliest first. */
  readonly origins?: readonly string[];
}

export interface DemoKill {
  readonly node: string;
  readonly at: string;
  /** From the kill until a write that was sent after it was confirmed; null while writes still wait. */
  readonly pauseMs: number | null;
}

/** `GET /api/demo/info`, for anybody. The refs of simulated fixtures begin with `demo:`. */
export interface DemoInfo {
  /** Whether guests may watch the nodes and kill the leader. Otherwise that takes an operator. */
  readonly open: boolean;
  /** By the name of a participant. */
  readonly clubs: Readonly<
    Record<string, { readonly code: string; readonly colours: readonly [string, string] }>
  >;
}

export type DemoAction = "kill" | "pause" | "resume" | "restart";
