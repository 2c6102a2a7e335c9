// Operators' routes: members, leadership, the book's version and snapshots. The log forwards them to the leader.
import { SYSTEM } from "@quorumbook/betting-core";
import { Readable } from "node:stream";
import { ClusterAnswer, ClusterFiguresAnswer, SnapshotAnswer } from "../../contract/answers.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import {
  EmptyBody,
  LeaderBody,
  LearnerBody,
  MemberParams,
  NoQuery,
  ReadQuery,
  VersionBody,
} from "../../contract/requests.ts";
import { REQUEST_WAIT_MS } from "../../replication/log/deadline.ts";
import { backupIncluding, newestIndex } from "../../replication/log/current-backup.ts";
import { logRefusalOf } from "../../replication/log/log-refusals.ts";
import type { Services } from "../../services.ts";
import { clusterNow } from "../../views/cluster-now.ts";
import type { App } from "../app.ts";
import { readAt } from "../request-hooks.ts";

export function clusterAdminRoutes(app: App, services: Services): void {
  const { log } = services;
  const config = { access: "operator", key: "optional" } as const;
  const answer = { querystring: NoQuery, response: { 200: ClusterAnswer } };

  app.post(
    "/api/cluster/learners",
    {
      schema: {
        summary: "Adds a joining node as a member without a vote",
        body: LearnerBody,
        querystring: NoQuery,
        response: { 201: ClusterAnswer },
      },
      config,
    },
    async (request, reply) => {
      const { nodeId, address } = request.body;
      await withRefusals(
        log.changeMembers({ type: "add-learner", nodeId, address }, request.deadline.within(REQUEST_WAIT_MS)),
      );
      readAt(reply, services);
      return reply.code(201).send(clusterNow(services));
    },
  );

  app.post(
    "/api/cluster/members/:id/promote",
    {
      schema: {
        summary: "Gives a learner its vote",
        params: MemberParams,
        body: EmptyBody,
        ...answer,
      },
      config,
    },
    async (request, reply) => {
      const nodeId = memberOf(services, request.params.id);
      await services.archive?.requireCopiesOn(nodeId);
      await withRefusals(
        log.changeMembers({ type: "promote", nodeId }, request.deadline.within(REQUEST_WAIT_MS)),
      );
      readAt(reply, services);
      return reply.send(clusterNow(services));
    },
  );

  app.delete(
    "/api/cluster/members/:id",
    {
      schema: { summary: "Removes a member, also the leader", params: MemberParams, ...answer },
      config,
    },
    async (request, reply) => {
      const nodeId = memberOf(services, request.params.id);
      await services.archive?.requireCopiesWithout(nodeId);
      await withRefusals(
        log.changeMembers({ type: "remove", nodeId }, request.deadline.within(REQUEST_WAIT_MS)),
      );
      readAt(reply, services);
      return reply.send(clusterNow(services));
    },
  );

  app.post(
    "/api/cluster/leader",
    { schema: { summary: "Hands leadership to a voter", body: LeaderBody, ...answer }, config },
    async (request, reply) => {
      await withRefusals(log.handOver(request.body.nodeId, request.deadline.within(REQUEST_WAIT_MS)));
      readAt(reply, services);
      return reply.send(clusterNow(services));
    },
  );

  app.post(
    "/api/cluster/version",
    {
      schema: {
        summary: "Raises the book's version, if all members' programs support it",
        body: VersionBody,
        ...answer,
      },
      config,
    },
    async (request, reply) => {
      await withRefusals(
        log.raiseVersion(request.body.version, request.deadline.within(REQUEST_WAIT_MS)),
      ).catch((error: unknown) => {
        throw namingOlderNodes(error, services, request.body.version);
      });
      // The book changes its version with the next command. Reads after this answer must show that.
      if (services.machine.book.version < request.body.version) {
        await services.gateway.submit({ type: "expire", actor: SYSTEM }, request.deadline);
      }
      readAt(reply, services);
      return reply.send(clusterNow(services));
    },
  );

  app.post(
    "/api/cluster/snapshot",
    {
      schema: {
        summary: "Takes a snapshot on the answering node; answers once it is durable",
        body: EmptyBody,
        querystring: NoQuery,
        response: { 200: SnapshotAnswer },
      },
      config,
    },
    async (_request, reply) => {
      const index = await withRefusals(log.takeSnapshot());
      readAt(reply, services);
      return reply.send({ nodeId: log.status().nodeId, index });
    },
  );

  app.get(
    "/api/cluster/figures",
    {
      schema: {
        summary: "Figures of all nodes: queues, connections, snapshots, and how long commits take",
        querystring: ReadQuery,
        response: { 200: ClusterFiguresAnswer },
      },
      config: { access: "operator" },
    },
    (_request, reply) => {
      readAt(reply, services);
      reply.send(services.clusterFigures());
    },
  );

  app.get(
    "/api/cluster/backup",
    {
      schema: {
        summary: "A snapshot of the book as it is now, as bytes with their own checksums",
        querystring: ReadQuery,
      },
      config: { access: "operator" },
    },
    async (request, reply) => {
      const wanted = Number(request.headers["book-min-index"] ?? (await withRefusals(newestIndex(log))));
      const backup = await withRefusals(backupIncluding(log, wanted));
      return reply
        .header("book-index", backup.index)
        .header("content-length", backup.bytes)
        .header("content-disposition", `attachment; filename="book-${backup.index}.backup"`)
        .type("application/octet-stream")
        .send(Readable.from(backup.data, { objectMode: false }));
    },
  );
}

/** Turns log errors into refusals. Keys have no effect here, so an unknown outcome gets other advice. */
async function withRefusals<T>(asked: Promise<T>): Promise<T> {
  try {
    return await asked;
  } catch (error) {
    const refusal = logRefusalOf(error);
    if (!(refusal instanceof ProblemError) || refusal.refusal.code !== "outcome_unknown") throw refusal;
    const detail = "The request may or may not take effect. Look at the cluster to find out.";
    throw new ProblemError({ ...refusal.refusal, detail }, { cause: error });
  }
}

/** Adds to a refused raise which members are in its way. */
function namingOlderNodes(error: unknown, services: Services, version: number): unknown {
  if (!(error instanceof ProblemError) || error.refusal.code !== "membership_invalid") return error;
  const older = clusterNow(services).nodes.flatMap(({ nodeId, reachable, release, bookVersionMax = 0 }) => {
    if (!reachable) return [`${nodeId} does not answer`];
    return bookVersionMax >= version ? [] : [`${nodeId} runs ${release ?? "an older release"}`];
  });
  const detail = `Every member must run a release that knows version ${version}${older.length > 0 ? `, but ${older.join(", ")}` : ""}.`;
  return new ProblemError({ ...error.refusal, detail }, { cause: error });
}

function memberOf({ log }: Services, id: string): string {
  if (log.status().members.some(({ nodeId }) => nodeId === id)) return id;
  throw new ProblemError({ code: "not_found", detail: `There is no member ${id}.` });
}
