// The strip's picture, made only of what the nodes have reported. A column stands for the bets that came between two
// reports, and a node has it once its own book has that many.
import type { DemoNode, DemoState } from "@quorumbook/client";

/** A time in which the book took no bets. */
export interface Pause {
  /** In the server's milliseconds. */
  readonly since: number;
  /** Null while it lasts. */
  readonly ms: number | null;
  /** The launcher has caused it, and times it. Otherwise the page does, to half a second. */
  readonly isTimed: boolean;
}

/** `leader` is unknown for the bets from before the page was opened. */
export type Column = { readonly bets: number; readonly leader: string | undefined } | Pause;

type Hindrance = "no-majority" | "no-leader";

export interface LogPicture {
  /** Newest first. */
  readonly columns: readonly Column[];
  /** How many bets each node has last reported. */
  readonly reached: Readonly<Record<string, number>>;
  /** The latest pause, unless the leader has changed since in one that was too short to be seen. */
  readonly pause: Pause | undefined;
  readonly hindrance: Hindrance | undefined;
  /** The last one that was seen. */
  readonly leader: string | undefined;
  readonly lastKillAt: string | undefined;
}

/** More than the widest strip shows. */
const COLUMNS_MAX = 80;

/** @param now in the server's milliseconds */
export function nextPicture(before: LogPicture | null, state: DemoState, now: number): LogPicture {
  const reached = { ...before?.reached };
  for (const { name, bets, multiples = 0 } of state.nodes)
    if (typeof bets === "number") reached[name] = bets + multiples;
  const leader = leaderOf(state)?.name;
  // The nodes answer at different moments, so a follower may report bets that the leader's report does not have yet.
  const newest = reached[leader ?? ""] ?? Math.max(0, ...Object.values(reached));
  const drawn = before?.columns.find((column) => "bets" in column)?.bets ?? 0;
  const pause = nextPause(before, state, now);
  const seen = {
    reached,
    pause,
    hindrance: hindranceOf(state),
    leader: leader ?? before?.leader,
    lastKillAt: state.lastKill?.at,
  };
  // After its last round the demonstration begins a new book.
  if (!before || (leader !== undefined && newest < drawn / 2)) {
    const earlier = Array.from({ length: Math.min(COLUMNS_MAX, newest) }, (_, age) => newest - age);
    return { ...seen, columns: earlier.map((bets) => ({ bets, leader: undefined })) };
  }
  const columns = before.columns.map((column) =>
    "since" in column && column.since === pause?.since ? pause : column,
  );
  if (pause && pause.since !== before.pause?.since) columns.unshift(pause);
  if (newest > drawn) columns.unshift({ bets: newest, leader });
  return { ...seen, columns: columns.slice(0, COLUMNS_MAX) };
}

function nextPause(before: LogPicture | null, state: DemoState, now: number): Pause | undefined {
  const { lastKill } = state;
  const last = before?.pause;
  const isNewKill = before ? lastKill?.at !== before.lastKillAt : lastKill?.pauseMs === null;
  if (lastKill && (isNewKill || (last?.isTimed && last.ms === null)))
    return { since: Date.parse(lastKill.at), ms: lastKill.pauseMs, isTimed: true };
  const hindrance = hindranceOf(state);
  if (last?.ms === null) return hindrance ? last : { ...last, ms: now - last.since };
  // When the page opens during a pause, it cannot know how long that has lasted.
  if (before === null) return undefined;
  const hasBegun =
    hindrance !== undefined && before.hindrance !== hindrance && before.hindrance !== "no-majority";
  if (hasBegun) return { since: now, ms: null, isTimed: false };
  const leader = leaderOf(state)?.name;
  const hasChangedUnseen =
    leader && before.leader && leader !== before.leader && before.hindrance === undefined;
  return hasChangedUnseen ? undefined : last;
}

/** Why no bet is taken now. A node that runs but has not answered in time may be the leader, so it proves nothing. */
export function hindranceOf(state: DemoState): Hindrance | undefined {
  const voters = votersOf(state);
  const running = voters.filter((node) => node.state === "up" && node.isStarting !== true);
  if (running.length * 2 <= voters.length) return "no-majority";
  return leaderOf(state) === undefined && running.every(({ role }) => role !== "unknown")
    ? "no-leader"
    : undefined;
}

/** Whether the others are too few without this node. */
export function isNeeded(state: DemoState, name: string): boolean {
  const nodes = state.nodes.map((node): DemoNode => (node.name === name ? { ...node, state: "down" } : node));
  return hindranceOf(state) !== "no-majority" && hindranceOf({ ...state, nodes }) === "no-majority";
}

export function votersOf({ nodes }: DemoState): DemoNode[] {
  return nodes.filter(({ role, isRemoved }) => role !== "learner" && isRemoved !== true);
}

function leaderOf({ nodes }: DemoState): DemoNode | undefined {
  return nodes.find(({ role, state }) => role === "leader" && state === "up");
}
