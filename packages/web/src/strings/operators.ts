// The cluster, and its demonstration.
import type { ClusterNode } from "@quorumbook/client";

export const operators = {
  cluster: {
    title: "Cluster",
    answeredBy: (node: string) => `This page is served by ${node}.`,
    asOf: (time: string) => `The roles are as of ${time}.`,
    live: "They update every second.",
    term: "Term",
    leads: (node: string, term: number) => `${node} leads term ${term}.`,
    noLeader: "No leader",
    spare: (count: number) =>
      count === 0
        ? "Bets need every node that is running."
        : `The cluster tolerates ${count === 1 ? "one failure" : `${count} failures`}.`,
    nats: {
      available: (servers: string, spare: number) =>
        `One node is enough, because the NATS servers hold the log: ${servers}. ${spare === 0 ? "If another server fails, bets stop." : `Bets continue if ${spare} of them ${spare === 1 ? "fails" : "fail"}.`}`,
      unavailable: "Without a quorum of the NATS servers, bets wait.",
      deleted: "The NATS servers have lost the book’s stream, so nobody can bet.",
    },
    noMajority: "Without a majority, bets wait.",
    laboratory: "See a failover in slow motion, in the laboratory",
    states: { down: "down", paused: "paused", starting: "starting", silent: "no answer" },
    logEnds: (index: number, entriesEach: number) =>
      `The logs up to entry ${index}, as last reported${entriesEach > 1 ? `, with ${entriesEach} entries in a column` : ""}:`,
    behind: (entries: number) => `${entries} ${entries === 1 ? "entry" : "entries"} behind`,
    details: "Details",
    ownMoment:
      "Each node reports at a moment of its own, so its figures cannot be compared with another node’s.",
    lastReport: "This is its last report. It may have gone on since.",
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
    queue: "Waiting for commit",
    sockets: "WebSockets",
    snapshotIndex: "Snapshot",
    noSnapshot: "none",
    heard: "Reported",
    ago: (ms: number) => (ms < 1_500 ? "just now" : `${Math.round(ms / 1_000)} s ago`),
    commit: "Commit p50 · p99",
    commitMs: (p50: string, p99: string) => `${p50} · ${p99} ms`,
    version: "Version",
    commitTitle: "Time to commit",
    commitNow: (p50: string, p99: string, count: string) =>
      `In the last second p50 ${p50} ms, p99 ${p99} ms of ${count}.`,
    noCommits: "Nothing was committed in the last second.",
    digest: "State hash",
    digestAt: (index: number) => `at ${index}`,
    unreachable: (from = "the node of this page") => `Unreachable from ${from}`,
    milliseconds: (shown: string) => `${shown} ms`,
    transfer: "Make leader",
    snapshot: "Take snapshot",
    snapshotTaken: "Snapshot requested.",
    transferred: (node: string) => `Leadership goes to ${node}.`,
    promote: "Give it a vote",
    promoted: (node: string) => `${node} votes now.`,
    remove: "Take out",
    removeTitle: (node: string) => `Take ${node} out of the cluster?`,
    removeHint: "It cannot come back under this name. Stop its process afterwards.",
    removed: (node: string) => `${node} is no longer a member.`,
    addLearner: "Add a node",
    addHint:
      "A new node copies the log, but does not vote until you give it a vote. Start it with QUORUMBOOK_JOIN=1.",
    nodeId: "Node id",
    address: "Address of its Raft transport",
    addressHint: "host:port",
    add: "Add without a vote",
    added: (node: string) => `${node} is a learner now.`,
    elections: "Elections seen",
    agree: (index: number, compared: number, nodes: number) =>
      compared === nodes
        ? `All nodes agree on the book at entry ${index}.`
        : `No difference found between the books at entry ${index}.`,
    disagree: (index: number) => `Nodes disagree on the book at entry ${index}!`,
    loading: "Loading …",
  },
  demo: {
    title: "Demonstration",
    intro:
      "Simulated bettors place bets and check each answer against the book. Kill or pause nodes while they do.",
    start: "Start the bettors",
    stop: "Stop the bettors",
    failed: "That did not work.",
    acceptedPerSecond: "Accepted a second",
    accepted: "Accepted",
    inFlight: "In flight",
    unknown: "Unknown → resolved",
    lost: "Lost",
    doubled: "Doubled",
    checked: "Compared with the book",
    latency: "From sending a bet to its answer",
    latencyNow: (p50: string, p99: string) => `In the last second p50 ${p50} ms, p99 ${p99} ms.`,
    noAnswers: "No answers in the last second.",
    milliseconds: "ms",
    majorityTitle: (action: string, node: string) => `${action} ${node}, and lose the majority?`,
    majorityHint:
      "Without this node, no majority is left. The book then takes no bets until enough nodes run again. No accepted bet is lost.",
    actions: { kill: "Kill", pause: "Pause", resume: "Resume", restart: "Restart" },
  },
} as const;
