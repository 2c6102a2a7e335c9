// The schemas of requests and answers about the cluster and its members.
import { Type } from "typebox";
import { COMMIT_BUCKETS } from "../../commit-times.ts";
import { closed, Count, Index, NodeId, orNull } from "../../contract/scalars.ts";

export const MemberParams = closed({ id: NodeId });
/** `address` is host:port of the node's Raft transport. */
export const LearnerBody = closed({
  nodeId: NodeId,
  address: Type.String({ pattern: "^[A-Za-z0-9.:\\[\\]-]{1,253}:[0-9]{1,5}$", description: "host:port" }),
});
export const LeaderBody = closed({ nodeId: NodeId });
export const VersionBody = closed({ version: Type.Integer({ minimum: 1, maximum: 999_999_999 }) });
export const SetAsideBody = closed({ index: Index });
export const HaltAnswer = closed({
  nodeId: Type.String(),
  halt: orNull(
    closed({
      index: Index,
      release: Type.String({ description: "The release that has failed" }),
      error: Type.String(),
      obstacles: Type.Array(Type.String(), {
        description: "Why the nodes do not quarantine it automatically",
      }),
      missing: Type.Array(Type.String(), { description: "The members that have not reported this failure" }),
    }),
  ),
});
export type HaltAnswer = Type.Static<typeof HaltAnswer>;
export const LIFT_MINUTES = 60;
export const LiftBody = closed({
  minutes: Type.Optional(
    Type.Integer({ minimum: 1, maximum: 1_440, description: `Default: ${LIFT_MINUTES}` }),
  ),
});
export const LiftAnswer = closed({ until: Type.String({ description: "When the hold applies again" }) });
const Digest = closed({ index: Index, value: Type.String() });
const BackupAnswer = closed(
  {
    ageMs: closed({ book: Count, accounts: Count, archive: Count }),
    failing: Type.Boolean(),
    unsafeMs: Type.Optional(
      Type.Integer({
        minimum: 0,
        description:
          "Only while the backup storage fails or hangs: for how long a change to an account, a limit or an exclusion has waited",
      }),
    ),
  },
  { description: "On a leader with a continuous backup: how long ago each part was last complete there" },
);
export type BackupAnswer = Type.Static<typeof BackupAnswer>;
const HistoryAlarm = closed(
  {
    kind: Type.Enum(["behind", "forked"]),
    bookId: Type.String(),
    index: Type.Integer({ description: "The book's index when the alarm was raised" }),
    missing: Type.String({ description: "The count and times of those entries" }),
    completeUntil: Type.Number({ description: "The book lacks nothing up to this time, in ms since 1970" }),
    last: Type.Optional(
      closed(
        { leadership: Type.String(), index: Index },
        { description: "The last missing entry, if its position tells the two histories apart" },
      ),
    ),
  },
  { description: "The backup has entries that this cluster lacks" },
);
export type HistoryAlarm = Type.Static<typeof HistoryAlarm>;
/** A member as the answering node sees it. Unknown values are null. */
export const NodeAnswer = closed({
  nodeId: Type.String(),
  role: Type.Enum(["leader", "follower", "candidate", "learner", "unknown"]),
  reachable: Type.Boolean(),
  lastIndex: orNull(Index),
  commitIndex: orNull(Index),
  appliedIndex: orNull(Index),
  lagMs: orNull(Type.Number({ minimum: 0 })),
  digest: orNull(Digest),
  release: Type.Optional(Type.String({ description: "Of the node's program" })),
  bookVersionMax: Type.Optional(
    Type.Integer({ description: "The newest version of the book that it can run" }),
  ),
  filesMissing: Type.Optional(
    Type.Integer({
      description: "How many of the archive's files it lacks; absent until it has caught up with the log",
    }),
  ),
  streamUncut: Type.Optional(
    Type.Literal(true, {
      description: "On NATS: the stream forbids deleting old messages, so it only grows",
    }),
  ),
  objectStore: Type.Optional(
    closed(
      { lacksSnapshot: Type.Boolean(), filesMissing: Count, cutFails: Type.Boolean() },
      { description: "On NATS: what the object store lacks, and whether this node fails to cut the stream" },
    ),
  ),
  backup: Type.Optional(BackupAnswer),
  historyAlarm: Type.Optional(HistoryAlarm),
  ended: Type.Optional(Type.String({ description: "Why the book takes no writes: another has replaced it" })),
  store: Type.Optional(
    closed(
      {
        addressHash: Type.String(),
        fault: Type.Optional(Type.Union([Type.Literal("gone"), Type.Literal("elsewhere")])),
      },
      { description: "The node's address of the backup, and why it does not find the book's backup there" },
    ),
  ),
  storeHold: Type.Optional(Type.String({ description: "Why the node offers its cashier no payout" })),
  signFailure: Type.Optional(
    Type.String({ description: "Why the leader's heartbeats do not reach the backup storage" }),
  ),
  holdLiftedUntil: Type.Optional(
    Type.Integer({ description: "An admin has lifted that hold up to this time, in ms since 1970" }),
  ),
  takeoverWaitedOut: Type.Optional(
    Type.Integer({
      description:
        "The book has recently replaced another at this time, and the minute without payouts is over",
    }),
  ),
  haltedAt: Type.Optional(
    Type.Integer({
      description: "The node cannot apply this entry. It waits for a decision, or only stores and votes",
    }),
  ),
  fork: Type.Optional(
    closed(
      { leader: Type.String(), commitIndex: Index, lastAt: Type.Integer() },
      {
        description:
          "The node serves nothing, because this leader lacked entries that it has. Its log ends at `lastAt`, in ms since 1970",
      },
    ),
  ),
  trial: Type.Optional(Type.Literal(true, { description: "The book is a trial restore" })),
  customersWithoutUser: Type.Optional(
    Type.Integer({ description: "How many of the book's first 100 customers auth-server does not know" }),
  ),
});
export type NodeAnswer = Type.Static<typeof NodeAnswer>;
const UpgradeAnswer = closed(
  {
    version: Count,
    dueAt: Type.Optional(
      Type.Integer({ description: "In ms since 1970; absent until the week to go back has begun" }),
    ),
    waitsFor: Type.Array(Type.String(), { description: "The members that hold it up" }),
    text: Type.String({ description: "The same in words" }),
    newRules: Type.Optional(
      Type.Array(Type.String(), {
        description: "Sentences on the rules that the book has got or will get by itself",
      }),
    ),
  },
  { description: "The book's next upgrade of its version; absent at the newest version" },
);
export type UpgradeAnswer = Type.Static<typeof UpgradeAnswer>;
export const ClusterAnswer = closed({
  nodeId: Type.String(),
  leader: orNull(Type.String()),
  term: Count,
  bookVersion: Type.Optional(Count),
  upgrade: Type.Optional(UpgradeAnswer),
  archiveFiles: Type.Optional(
    Type.Integer({ description: "How many files the archive has; absent on NATS, whose servers keep them" }),
  ),
  stream: Type.Optional(
    closed(
      {
        state: Type.Enum(["available", "unavailable", "deleted"]),
        spare: Type.Integer({ description: "So many more servers may fail before writes stop" }),
        servers: Type.Array(
          closed({
            name: Type.String(),
            state: Type.Enum(["leader", "current", "lagging", "dead", "damaged"]),
            wasDamaged: Type.Optional(Type.Boolean()),
            oldVersion: Type.Optional(Type.String()),
          }),
        ),
      },
      { description: "On NATS: the stream's replicas, as the responding node last saw them" },
    ),
  ),
  accountsOnOneMachine: Type.Optional(
    Type.Literal(true, {
      description: "The members are on several machines, and the accounts in a file on one",
    }),
  ),
  nodes: Type.Array(NodeAnswer),
});
export type ClusterAnswer = Type.Static<typeof ClusterAnswer>;
/** A node's report to the others. Commit times are counts, so they can be added. */
export const FiguresReport = closed({
  nodeId: Type.String(),
  version: Type.String(),
  snapshotIndex: Count,
  queue: Count,
  sockets: Count,
  commits: Type.Array(
    Type.Tuple([Type.Integer({ minimum: 0, maximum: COMMIT_BUCKETS - 1 }), Type.Integer({ minimum: 1 })]),
    { maxItems: COMMIT_BUCKETS },
  ),
});
export type FiguresReport = Type.Static<typeof FiguresReport>;
const CommitMs = orNull(
  closed(
    { count: Count, p50: Type.Number({ minimum: 0 }), p99: Type.Number({ minimum: 0 }) },
    { description: "How long commands of the last second waited for their commit, in ms" },
  ),
);
/** Values are null until the node has reported. */
const NodeFigures = closed({
  nodeId: Type.String(),
  version: orNull(Type.String()),
  snapshotIndex: orNull(Count),
  queue: orNull(Count),
  sockets: orNull(Count),
  heardAgoMs: orNull(Count),
  commitMs: CommitMs,
});
export type NodeFiguresAnswer = Type.Static<typeof NodeFigures>;
export const ClusterFiguresAnswer = closed({ commitMs: CommitMs, nodes: Type.Array(NodeFigures) });
export type ClusterFiguresAnswer = Type.Static<typeof ClusterFiguresAnswer>;
/** The answer names the node that took the snapshot, and the last index in it. */
export const SnapshotAnswer = closed({ nodeId: Type.String(), index: Index });

/** The key is the other node's id. */
export type PeerReports = ReadonlyMap<string, NodeAnswer>;
