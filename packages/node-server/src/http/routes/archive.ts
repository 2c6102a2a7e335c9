// The archive for operators and admins: its files for backups, and deleting old ones for good.
import { Readable } from "node:stream";
import type { Segment } from "@quorumbook/betting-core";
import { fileNameOf } from "../../archive/segment-file.ts";
import { ArchiveAnswer } from "../../contract/answers.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import { ForgetBody, IdParams, NoQuery, ReadQuery } from "../../contract/requests.ts";
import { timeToWire } from "../../contract/times.ts";
import { wireTime } from "../../contract/wire-time.ts";
import type { Services } from "../../services.ts";
import type { App } from "../app.ts";
import { askerOf, readAt } from "../request-hooks.ts";
import { ADMIN_WRITE, write } from "../route-steps.ts";

export function archiveRoutes(app: App, services: Services): void {
  const config = { access: "operator" } as const;

  app.get(
    "/api/cluster/archive",
    {
      schema: {
        summary: "The segments of the archive, oldest first",
        querystring: ReadQuery,
        response: { 200: ArchiveAnswer },
      },
      config,
    },
    (_request, reply) => {
      readAt(reply, services);
      reply.send(archiveNow(services));
    },
  );

  app.get(
    "/api/cluster/archive/:id",
    { schema: { summary: "The file of one segment", params: IdParams, querystring: ReadQuery }, config },
    async (request, reply) => {
      const { archive, machine } = services;
      const { segments, forgotten } = machine.book.archive;
      const { id } = request.params;
      const segment = segments[id - 1];
      if (segment === undefined || archive === undefined)
        throw new ProblemError({ code: "not_found", detail: `The archive has no segment ${id}.` });
      if (id <= forgotten)
        throw new ProblemError({ code: "archive_forgotten", detail: `Segment ${id} was deleted.` });
      const { folder } = archive.files;
      // Checked first, because an answer that has begun cannot be taken back.
      await folder.check(segment).catch(async (error: unknown) => {
        archive.files.noteFailure(segment, error);
        await archive.peers.fetch(segment, () => Promise.resolve());
      });
      return reply
        .header("content-length", folder.index(segment).fileBytes)
        .header("content-disposition", `attachment; filename="${fileNameOf(segment)}"`)
        .type("application/octet-stream")
        .send(Readable.from(folder.pieces(segment), { objectMode: false }));
    },
  );

  app.post(
    "/api/admin/archive/forget",
    {
      schema: {
        summary: "Deletes the segments that end before a time, on all nodes and for good",
        body: ForgetBody,
        querystring: NoQuery,
        response: { 200: ArchiveAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const { before, reason } = request.body;
      await write(services, reply, {
        type: "forgetArchive",
        ...askerOf(request),
        before: wireTime(before, "/before"),
        reason,
      });
      return reply.send(archiveNow(services));
    },
  );
}

function archiveNow({ archive, log, machine }: Services): ArchiveAnswer {
  const { segments, forgotten } = machine.book.archive;
  const answer = (segment: Segment) => ({
    number: segment.number,
    hash: segment.hash,
    until: timeToWire(segment.at),
    bets: segment.bets - (segments[segment.number - 2]?.bets ?? 0),
    here: archive?.files.has(segment) === true,
  });
  return { nodeId: log.status().nodeId, forgotten, segments: segments.slice(forgotten).map(answer) };
}
