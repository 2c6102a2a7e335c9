// The routes of the cluster: anyone sees it, and operators change members, leader and version, and take backups.

import { ClusterAnswer, ClusterFiguresAnswer, SnapshotAnswer } from "../../contract/answers.ts";
import {
  EmptyBody,
  LeaderBody,
  LearnerBody,
  MemberParams,
  ReadQuery,
  VersionBody,
} from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";

export const CLUSTER_ROUTES = {
  "GET /api/cluster": {
    summary: "The cluster; with the header Book-Details, also releases, versions and the backup's age",
    query: ReadQuery,
    answer: ClusterAnswer,
    access: "anyone",
  },
  "POST /api/cluster/learners": {
    summary: "Adds a joining node as a member without a vote",
    body: LearnerBody,
    answer: ClusterAnswer,
    status: 201,
    access: "operator",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
  "POST /api/cluster/members/:id/promote": {
    summary: "Gives a learner its vote",
    params: MemberParams,
    body: EmptyBody,
    answer: ClusterAnswer,
    access: "operator",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
  "DELETE /api/cluster/members/:id": {
    summary: "Removes a member, also the leader",
    params: MemberParams,
    answer: ClusterAnswer,
    access: "operator",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
  "POST /api/cluster/leader": {
    summary: "Hands leadership to a voter",
    body: LeaderBody,
    answer: ClusterAnswer,
    access: "operator",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
  "POST /api/cluster/version": {
    summary: "Raises the book's version, if all members' programs support it",
    body: VersionBody,
    answer: ClusterAnswer,
    access: "operator",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
  "POST /api/cluster/snapshot": {
    summary: "Takes a snapshot on the answering node; answers once it is durable",
    body: EmptyBody,
    answer: SnapshotAnswer,
    access: "operator",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
  "GET /api/cluster/figures": {
    summary: "Figures of all nodes: queues, connections, snapshots, and how long commits take",
    query: ReadQuery,
    answer: ClusterFiguresAnswer,
    access: "operator",
    scopes: ["read"],
  },
  "GET /api/cluster/backup": {
    summary: "A snapshot of the book as it is now, as bytes with their own checksums",
    query: ReadQuery,
    answer: null,
    access: "operator",
    scopes: [],
    exported: "backup_downloaded",
  },
  "GET /api/cluster/backup/accounts": {
    summary:
      "The accounts and signing keys, encrypted to the operator's backup key; 204 if there is no such key",
    query: ReadQuery,
    answer: null,
    access: "operator",
    scopes: [],
    exported: "backup_downloaded",
  },
  "GET /api/cluster/backup/keys": {
    summary: "The receipt key, encrypted to the operator's backup key; 204 if there is no such key",
    query: ReadQuery,
    answer: null,
    access: "operator",
    scopes: [],
    exported: "backup_downloaded",
  },
} as const satisfies Routes;
