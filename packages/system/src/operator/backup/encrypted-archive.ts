// The archive next to an encrypted backup. Each file's name has a tag of its keys, so that after a change of the key
// a backup needs only the new one.
import { hash } from "node:crypto";
import { createReadStream, existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { type ArchiveFolder, fileNameOf, type SegmentName } from "@quorumbook/node-server/archive";
import { makeFolder, writeDurably } from "@quorumbook/raft-store/platform";
import { checkEncrypted, encrypt } from "@quorumbook/server-kit";
import { type CopiedArchive, type FileSource, fromFolder } from "../archive/copy-archive.ts";
import { counter } from "../lib/counter.ts";
import { isDamage, type Opener, sniff } from "./backup-key.ts";

export function encryptedNameOf(segment: SegmentName, endings: readonly string[]): string {
  return `${fileNameOf(segment)}.${hash("sha256", endings.join()).slice(0, 8)}.age`;
}

export interface Encryption {
  readonly endings: readonly string[];
  /** For files that come unencrypted. It is empty if only the nodes know the keys. */
  readonly publicKeys: readonly string[];
}

type Source = (segment: SegmentName, target: Pick<ArchiveFolder, "receive">) => Promise<string | undefined>;

/** Copies the segments that the folder lacks. Only `verify`, which has the key, can tell that one is damaged. */
export async function copyEncrypted(
  segments: readonly SegmentName[],
  source: Source,
  folder: ArchiveFolder,
  { endings, publicKeys }: Encryption,
  progress: (line: string) => void,
): Promise<CopiedArchive> {
  const pathOf = (segment: SegmentName): string => join(folder.path, encryptedNameOf(segment, endings));
  const receive: ArchiveFolder["receive"] = async (segment, pieces) => {
    const { isEncrypted, data, close } = await sniff(pieces);
    if (!isEncrypted && publicKeys.length === 0) {
      await close();
      throw new Error("a node has sent it unencrypted");
    }
    await makeFolder(folder.path);
    await writeDurably(
      pathOf(segment),
      isEncrypted ? checkEncrypted(data, "the file") : encrypt(data, publicKeys),
    );
  };
  const wanted = segments.filter((segment) => !existsSync(pathOf(segment)));
  const count = counter(progress, `copying the archive to ${folder.path}`, wanted.length);
  const gaps: number[] = [];
  for (const segment of wanted) {
    count();
    const why = await source(segment, { receive });
    if (why === undefined) continue;
    progress(why);
    gaps.push(segment.number);
  }
  const plain = (await folder.list()).filter((name) => !name.endsWith(".age")).length;
  if (plain > 0)
    progress(
      `${folder.path} also has ${plain} unencrypted files of earlier backups. Delete them with those backups`,
    );
  return {
    folder: folder.path,
    segments: segments.length,
    copied: wanted.length - gaps.length,
    ...(gaps.length > 0 && { gaps }),
  };
}

function encryptedNamesIn({ path }: ArchiveFolder): string[] {
  return existsSync(path) ? readdirSync(path).filter((name) => name.endsWith(".age")) : [];
}

export function hasEncryptedFiles(folder: ArchiveFolder): boolean {
  return encryptedNamesIn(folder).length > 0;
}

/** Takes any copy of a segment that the key opens, or else an unencrypted one. */
export function fromEncrypted(folder: ArchiveFolder, open: Opener): FileSource {
  const copies = Map.groupBy(encryptedNamesIn(folder), (name) => name.split(".").slice(0, -2).join("."));
  return async (segment, target) => {
    let damage: string | undefined;
    for (const name of copies.get(fileNameOf(segment)) ?? []) {
      const path = join(folder.path, name);
      try {
        await target.receive(segment, open(path, createReadStream(path)));
        return undefined;
      } catch (error) {
        if (!isDamage(error)) throw error;
        damage = `${error.message}. The next backup copies it again once you have deleted it`;
      }
    }
    const why = await fromFolder(folder)(segment, target);
    return why && (damage ?? why);
  };
}
