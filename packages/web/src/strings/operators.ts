// The cluster, and its demonstration.
import type { ClusterNode } from "@quorumbook/client";

export const operators = {
  cluster: {
    title: "Cluster",
    answeredBy: (node: string) => `This page is served by ${node}.`,
    asOf: (time: string) => `Roles as of ${time}.`,
    live: "Updated every second.",
    term: "Term",
    leads: (node: string, term: number) => `${node} is the leader for term ${term}.`,
    noLeader: "No leader",
    spare: (count: number) =>
      count === 0
        ? "One more node failure would cause an outage."
        : `The cluster can tolerate ${count === 1 ? "one failure" : `${count} failures`}.`,
    nats: {
      available: (servers: string, spare: number) =>
        `One node is enough, because the NATS servers hold the log: ${servers}. ${spare === 0 ? "If another server fails, betting stops." : `Betting continues if ${spare} of them ${spare === 1 ? "fails" : "fail"}.`}`,
      unavailable: "Bets are on hold until the NATS servers regain quorum.",
      deleted: "The NATS servers have lost the book’s stream, so betting is unavailable.",
    },
    noMajority: "Bets are on hold until a majority of nodes is available.",
    laboratory: "Watch a slow-motion failover in the laboratory",
    states: { down: "down", paused: "paused", starting: "starting", silent: "no response" },
    logEnds: (index: number, entriesEach: number) =>
      `Logs up to entry ${index}, as last reported${entriesEach > 1 ? `, with ${entriesEach} entries per column` : ""}:`,
    behind: (entries: number) => `${entries} ${entries === 1 ? "entry" : "entries"} behind`,
    details: "Details",
    ownMoment: "Nodes report at different times, so their figures are not directly comparable.",
    lastReport: "This is the node's last report and may be out of date.",
    roles: {
      leader: "leader",
      follower: "follower",
      candidate: "candidate",
      learner: "learner",
      unknown: "unknown",
    } satisfies Record<ClusterNode["role"], string>,
    lastIndex: "Last entry",
    commitIndex: "Committed",
    appliedIndex: "Applied",
    lag: "Lag",
    queue: "Awaiting commit",
    sockets: "WebSockets",
    snapshotIndex: "Snapshot",
    noSnapshot: "none",
    heard: "Last report",
    ago: (ms: number) => (ms < 1_500 ? "just now" : `${Math.round(ms / 1_000)} s ago`),
    commit: "Commit p50 · p99",
    commitMs: (p50: string, p99: string) => `${p50} · ${p99} ms`,
    version: "Version",
    commitTitle: "Commit latency",
    commitNow: (p50: string, p99: string, count: string) =>
      `Last second: p50 ${p50} ms, p99 ${p99} ms (commits: ${count}).`,
    noCommits: "No commits in the last second.",
    digest: "State hash",
    digestAt: (index: number) => `at ${index}`,
    unreachable: (from = "the node serving this page") => `Unreachable from ${from}`,
    milliseconds: (shown: string) => `${shown} ms`,
    transfer: "Make leader",
    snapshot: "Take snapshot",
    snapshotTaken: "Snapshot requested.",
    transferred: (node: string) => `Transferring leadership to ${node}.`,
    promote: "Promote to voter",
    promoted: (node: string) => `${node} is now a voter.`,
    remove: "Remove",
    removeTitle: (node: string) => `Remove ${node} from the cluster?`,
    removeHint: "It cannot rejoin under this name. Stop its process afterwards.",
    removed: (node: string) => `${node} is no longer a member.`,
    addLearner: "Add a node",
    addHint:
      "A new node replicates the log but does not vote until you promote it. Start it with QUORUMBOOK_JOIN=1.",
    nodeId: "Node ID",
    address: "Raft address",
    addressHint: "host:port",
    add: "Add as learner",
    added: (node: string) => `${node} is now a learner.`,
    elections: "Recent elections",
    agree: (index: number, compared: number, nodes: number) =>
      compared === nodes
        ? `All nodes agree on the book at entry ${index}.`
        : `No difference found between the books at entry ${index}.`,
    disagree: (index: number) => `Nodes disagree on the book at entry ${index}!`,
  },
  demo: {
    title: "Demo",
    intro:
      "Simulated bettors place bets and check each response against the book. Try killing or pausing nodes while the bets come in.",
    start: "Start bettors",
    stop: "Stop bettors",
    failed: "Something went wrong.",
    acceptedPerSecond: "Accepted per second",
    inFlight: "In flight",
    unknown: "Unknown → resolved",
    latency: "Bet latency",
    latencyNow: (p50: string, p99: string) => `Last second: p50 ${p50} ms, p99 ${p99} ms.`,
    noAnswers: "No responses in the last second.",
    milliseconds: "ms",
    majorityTitle: (action: string, node: string) => `${action} ${node} and lose quorum?`,
    majorityHint:
      "Without this node, the cluster has no majority and cannot accept bets until enough nodes are back. No accepted bets will be lost.",
    actions: { kill: "Kill", pause: "Pause", resume: "Resume", restart: "Restart" },
  },
} as const;
