// Damage to the archive's files, and the check that the nodes have mended it.
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Archive } from "@quorumbook/node-server/contract";
import { ARCHIVE_FOLDER, ArchiveFolder } from "@quorumbook/node-server/archive";
import { until } from "@quorumbook/system/command";
import type { ChaosSystem } from "./chaos-system.ts";
import type { Fault } from "./faults.ts";
import type { Machine } from "./machine.ts";

const FILES_DAMAGED_MAX = 6;
const MENDING_MS = 90_000;

/** It always hits the first node. Damage to all copies of a file would lose it for good. */
export const archiveDamage: Fault = {
  name: "archive-damage",
  says: "files of one node's archive deleted, cut short, and with a flipped bit",
  needs: [],
  holdMs: [500, 1_500],
  async begin({ machines }, random) {
    const victim = machines[0] as Machine;
    const folder = join(victim.dataDir, ARCHIVE_FOLDER);
    const names = (await readdir(folder).catch(() => [])).filter((name) => name.endsWith(".segment"));
    const chosen = new Set(names.slice(0, FILES_DAMAGED_MAX).map(() => join(folder, random.pick(names))));
    for (const [turn, path] of [...chosen].entries()) {
      // The node may delete a file that no majority has named.
      const bytes = await readFile(path).catch(() => Buffer.alloc(0));
      if (bytes.length === 0) continue;
      const at = random.int(0, bytes.length - 1);
      bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at);
      if (turn % 3 === 0) await rm(path, { force: true });
      else await writeFile(path, turn % 3 === 1 ? bytes.subarray(0, at) : bytes);
    }
    return { what: `${victim.nodeId}, ${chosen.size} files`, heal: () => Promise.resolve() };
  },
};

/** Every node must hand out every segment, and then have a sound file of it. @returns the violations */
export async function checkArchives(system: ChaosSystem, say: (line: string) => void): Promise<string[]> {
  const operator = await system.operator();
  const listed = await operator.at(system.entry).get<Archive>("/api/cluster/archive");
  const segments = listed.ok ? listed.value.segments : [];
  if (segments.length === 0) return ["nothing was archived"];
  say(`checking the files of ${segments.length} segments on each node …`);
  const violations: string[] = [];
  for (const { nodeId, dataDir, origin } of system.machines) {
    const folder = new ArchiveFolder(join(dataDir, ARCHIVE_FOLDER));
    for (const segment of segments) {
      const isMended = async (): Promise<boolean> => {
        if (
          await folder.check(segment).then(
            () => true,
            () => false,
          )
        )
          return true;
        // The node's own checks would take a second for each file.
        await operator.at(origin).get(`/api/cluster/archive/${segment.number}`);
        return false;
      };
      if ((await until(isMended, MENDING_MS)) === true) continue;
      violations.push(`${nodeId} has no sound file of segment ${segment.number}`);
      break;
    }
  }
  return violations;
}
