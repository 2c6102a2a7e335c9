// Reads the nodes of a stopped book. It opens only copies, so their own folders stay as they are.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readOrigin, readWatched } from "@quorumbook/node-server/operations";
import { type SalvagedCopy, salvageCopy } from "@quorumbook/raft-store/repair";
import { isNewerFormat } from "@quorumbook/server-kit";
import type { Marker } from "../../data-folder/data-folder.ts";
import { hasData, type Member, membersOf } from "../../data-folder/members.ts";
import { workFolder } from "../../data-folder/replacement.ts";
import { archiveIn } from "../archive/needed-segments.ts";
import { isDamage } from "../backup/backup-key.ts";
import { replayFolder } from "../offline/load-book.ts";
import { type Contents, contentsOf, describeContents } from "./contents.ts";
import { copyFolder } from "./copy-folder.ts";

export interface Survivor extends Contents, SalvagedCopy {
  readonly name: string;
  /** The folder of its copy, which lacks the archive. */
  readonly copy: string;
  readonly bookId: string | undefined;
  /** Whether its book began here, and is still empty. */
  readonly isNew: boolean;
  readonly isFenced: boolean;
}

export interface FoundNode {
  readonly name: string;
  readonly has: string;
  readonly survivor?: Survivor;
}

export async function readNodes(
  dataDir: string,
  marker: Marker,
  progress: (line: string) => void,
): Promise<FoundNode[]> {
  const found: FoundNode[] = [];
  for (const member of membersOf(marker)) {
    progress(`reading ${member.name} …`);
    found.push({ name: member.name, ...(await readNode(dataDir, marker, member)) });
  }
  return found;
}

async function readNode(
  dataDir: string,
  { clusterId }: Marker,
  { name, id }: Member,
): Promise<Omit<FoundNode, "name">> {
  const [folder, copy] = [join(dataDir, name), workFolder(dataDir, name)];
  if (!hasData(folder) && !existsSync(join(folder, "log"))) return { has: "nothing: its files are missing" };
  await copyFolder(folder, copy, ["archive", "lock"]);
  let log: SalvagedCopy;
  try {
    log = await salvageCopy(copy);
  } catch (error) {
    if (!isDamage(error) || isNewerFormat(error)) throw error;
    return { has: `corrupt files; quorumbook verify ${folder} names them` };
  }
  if (log.clusterId !== clusterId || log.nodeId !== id)
    return { has: `the files of ${log.nodeId} of cluster ${log.clusterId}` };
  const replay = await replayFolder(copy, archiveIn(folder));
  if (replay.book.index === 0) return { has: "nothing: no entry of the book can be read" };
  const contents = contentsOf(replay);
  return {
    has: `${describeContents(contents)}, term ${log.last.term}${log.isShortened ? "; its log is torn or corrupt after that" : ""}`,
    survivor: {
      ...log,
      ...contents,
      name,
      copy,
      bookId: readWatched(copy)?.bookId ?? replay.book.name?.bookId,
      isNew: contents.isEmpty && replay.book.restores().length === 0 && readOrigin(copy) === undefined,
      isFenced: existsSync(join(copy, "ended")),
    },
  };
}
