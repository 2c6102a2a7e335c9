import { Readable } from "node:stream";
import { encrypt } from "@quorumbook/server-kit";
import { UNENCRYPTED } from "../../replication/log/backup-download.ts";
import type { RouteReply } from "../../http/route-request.ts";
import type { BackupServices } from "../../services/backup-services.ts";

/** An admin can read a book's records through the API anyway, except for the hidden picks of a game for points. */
export function keysOfDownload(
  { secrets, machine }: BackupServices,
  { request }: RouteReply,
): readonly string[] {
  const isForReport = request.headers["book-details"] === UNENCRYPTED && request.identity?.role === "admin";
  return isForReport && machine.book.rules().points === undefined ? [] : secrets.publicKeys;
}

export function sendFile(
  reply: RouteReply,
  {
    name,
    bytes,
    data,
  }: { readonly name: string; readonly bytes: number; readonly data: AsyncIterable<Uint8Array> },
  keys: readonly string[],
): Readable {
  if (keys.length === 0) reply.header("content-length", bytes);
  reply
    .header("content-disposition", `attachment; filename="${name}"`)
    .header("content-type", "application/octet-stream");
  return Readable.from(keys.length === 0 ? data : encrypt(data, keys), { objectMode: false });
}
