// A missing file of the archive is harmless only while some member has it.
import { type Item, itemOf, someOf } from "@quorumbook/server-kit";
import type { ClusterAnswer } from "../cluster/schemas.ts";

const NAMED_MAX = 5;

/** @param unobtainable the names of the files that this node has failed to fetch */
export function withLostFiles(
  items: readonly Item[],
  { nodes }: ClusterAnswer,
  unobtainable: readonly string[],
): readonly Item[] {
  // A fetch also fails while the holder is busy. A silent member may have the files, and is a problem of its own.
  if (
    unobtainable.length === 0 ||
    !nodes.every(({ reachable, filesMissing = 0 }) => reachable && filesMissing > 0)
  )
    return items;
  const lost = itemOf(
    "files-lost",
    `No node has these files of the archive: ${someOf(unobtainable, NAMED_MAX)}.`,
    "Copy them from a backup into the folder archive of any node, which finds them within a minute. To get them out of a continuous or encrypted backup, run quorumbook restore BACKUP_URL --key FILE --data copy --trial --no-start, and look in copy/node1/archive.",
  );
  return [...items.filter(({ kind }) => kind !== "files-missing"), lost];
}
