// The routes of the cluster: anyone sees it, and operators change members, leader and version, and take backups.

import { EmptyBody, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import {
  ClusterAnswer,
  ClusterFiguresAnswer,
  HaltAnswer,
  LeaderBody,
  LearnerBody,
  LiftAnswer,
  LiftBody,
  MemberParams,
  SetAsideBody,
  SnapshotAnswer,
  VersionBody,
} from "./schemas.ts";

const CHANGE =
  "Any node takes the request, and responds when the change is committed. After `outcome_unknown`, look at the cluster.";

const operator = { access: "operator", scopes: [] } as const;
const change = { ...operator, key: "optional", secondPerson: null } as const;
const download = { ...operator, query: ReadQuery, answer: null, exported: "backup_downloaded" } as const;

export const CLUSTER_ROUTES = {
  "GET /api/cluster": {
    summary: "The cluster; with the header Book-Details, also releases, versions and the backup's age",
    description:
      "It names the leader, and each node's progress and digest. With the header `Book-Details: 1`, " +
      "every response that shows the cluster adds `bookVersion` and `archiveFiles`. Each node then has " +
      "`release`, `bookVersionMax`, `filesMissing`, `streamUncut`, `objectStore` and `backup`. While " +
      "they apply, it also has `ended`, `store`, `storeHold`, `signFailure`, `holdLiftedUntil`, `haltedAt`, " +
      "`takeoverWaitedOut`, `fork`, `trial` and `customersWithoutUser`, and the cluster has `upgrade`, `stream` and `accountsOnOneMachine`.",
    query: ReadQuery,
    answer: ClusterAnswer,
    access: "anyone",
    openToStrangers: "health checks read it",
  },
  "POST /api/cluster/learners": {
    ...change,
    repeat: { is: "unsafe", because: "a late copy could add a member that was removed since" },
    summary: "Adds a joining node as a member without a vote",
    description: `\`address\` is that of the node's Raft transport. ${CHANGE}`,
    body: LearnerBody,
    answer: ClusterAnswer,
    status: 201,
  },
  "POST /api/cluster/members/:id/promote": {
    ...change,
    repeat: { is: "unsafe", because: "a late copy could promote a later learner of that name" },
    summary: "Gives a learner its vote",
    description: CHANGE,
    params: MemberParams,
    body: EmptyBody,
    answer: ClusterAnswer,
  },
  "DELETE /api/cluster/members/:id": {
    ...change,
    repeat: { is: "unsafe", because: "a late copy could remove a member that has joined again" },
    summary: "Removes a member, also the leader",
    description: CHANGE,
    params: MemberParams,
    answer: ClusterAnswer,
  },
  "POST /api/cluster/leader": {
    ...change,
    repeat: { is: "unsafe", because: "a late copy could undo a later handover" },
    summary: "Hands leadership to a voter",
    description: `Naming the current leader changes nothing. ${CHANGE}`,
    body: LeaderBody,
    answer: ClusterAnswer,
  },
  "POST /api/cluster/version": {
    ...change,
    repeat: { is: "harmless", because: "the version never falls" },
    summary: "Upgrades the book's version now, if all members' releases support it",
    description: `The current or an older version changes nothing. ${CHANGE}`,
    body: VersionBody,
    answer: ClusterAnswer,
  },
  "GET /api/cluster/halt": {
    summary: "The entry that the responding node cannot apply, and why it is not quarantined yet; or null",
    query: ReadQuery,
    answer: HaltAnswer,
    access: "operator",
    scopes: ["read"],
  },
  "POST /api/cluster/set-aside": {
    ...change,
    repeat: { is: "harmless", because: "it names one entry of the log" },
    summary: "Quarantines the entry at which the nodes are halted, if they cannot do so automatically",
    description:
      "A member that is unreachable, or was restarted, may have acknowledged that entry or later ones. Those " +
      "responses would become void. It is refused with `membership_invalid` if a member is known to have " +
      "passed the entry. docs/operate/halts.md has the procedure.",
    body: SetAsideBody,
    answer: ClusterAnswer,
  },
  "POST /api/cluster/snapshot": {
    ...change,
    repeat: { is: "harmless", because: "a snapshot does not change the book" },
    summary: "Takes a snapshot on the responding node; responds once it is durable",
    body: EmptyBody,
    answer: SnapshotAnswer,
  },
  "POST /api/admin/payout-hold/lift": {
    repeat: { is: "unsafe", because: "each copy starts the time again" },
    summary:
      "Offers payouts for a while, although the backup storage cannot tell whether this book is fenced",
    description:
      "The book's audit log does not record it. A trial restore and a book that is known to be fenced get " +
      "`forbidden`. docs/operate/disaster-recovery.md explains the hold.",
    body: LiftBody,
    answer: LiftAnswer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: null,
  },
  "GET /api/cluster/figures": {
    summary: "Figures of all nodes: queues, connections, snapshots, and how long commits take",
    description: "Unknown values are null.",
    query: ReadQuery,
    answer: ClusterFiguresAnswer,
    access: "operator",
    scopes: ["read"],
  },
  "GET /api/cluster/backup": {
    ...download,
    summary: "A snapshot of the book as it is now, as bytes with their own checksums",
    description:
      "The node takes a new snapshot. With `Book-Min-Index`, it may send any that includes that index. " +
      "With a backup key, it is encrypted to that key with age. For a report, an admin can ask for it unencrypted with " +
      "`Book-Details: unencrypted`, unless the book is a game for points, whose picks are hidden.",
  },
  "GET /api/cluster/backup/accounts": {
    ...download,
    summary:
      "The accounts and signing keys, encrypted to the operator's backup key; 204 if there is no such key",
  },
  "GET /api/cluster/backup/keys": {
    ...download,
    summary: "The receipt key, encrypted to the operator's backup key; 204 if there is no such key",
  },
} as const satisfies Routes;
