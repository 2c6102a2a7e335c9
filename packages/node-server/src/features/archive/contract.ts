// The routes of the archive: operators fetch its files for backups, and admins delete old ones for good.

import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { ArchiveAnswer, ForgetBody } from "./schemas.ts";

export const ARCHIVE_ROUTES = {
  "GET /api/cluster/archive": {
    summary: "The segments of the archive, oldest first",
    query: ReadQuery,
    answer: ArchiveAnswer,
    access: "operator",
    scopes: [],
  },
  "GET /api/cluster/archive/:id": {
    summary: "The file of one segment",
    description: "With a backup key, it is encrypted like `GET /api/cluster/backup`.",
    params: IdParams,
    query: ReadQuery,
    answer: null,
    access: "operator",
    scopes: [],
    exported: "book_exported",
  },
  "POST /api/admin/archive/forget": {
    summary: "Deletes the segments that end before a time, permanently and on all nodes",
    body: ForgetBody,
    answer: ArchiveAnswer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "void",
  },
} as const satisfies Routes;
