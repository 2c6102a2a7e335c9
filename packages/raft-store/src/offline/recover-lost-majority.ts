import { checkNode } from "../check-arguments.ts";
import { encodeConfiguration, type Member, NO_MEMBERS } from "../core/configuration.ts";
import type { RecoveredState } from "../core/core-options.ts";
import type { Entry } from "../core/entry.ts";
import { openDataDirectory } from "../driver/disk/recover.ts";
import { RaftError } from "../errors.ts";
import { readIdentity, writeIdentity } from "../storage/identity.ts";
import { randomName } from "../storage/random-name.ts";
import { logIndex, type LogIndex, term, type Term, unixMillis } from "../units.ts";
import { parseMembers } from "./parse-members.ts";
import { lockData, DEFAULT_ENVIRONMENT, type OfflineEnvironment } from "./offline-environment.ts";
import type { LevelDatabase } from "../storage/level-log.ts";

/** Options for `recoverLostMajority`. */
export interface RecoverLostMajorityOptions {
  /** The survivor's directory. Its process must not run. */
  readonly dataDir: string;
  /** The survivor's database, if its log is in one. */
  readonly level?: LevelDatabase;
  /** The survivor. */
  readonly nodeId: string;
  /**
   * The members from now on, all of them voters, the survivor included; usually the survivor alone. Any other must start
   * with an empty directory and `join: true`.
   */
  readonly members: Readonly<Record<string, string>>;
  /** Must be true: commands that only the lost members had are gone, even acknowledged ones. */
  readonly acceptDataLoss: boolean;
}

/** What a recovery has written. */
export interface ForcedConfiguration {
  /** The index of the new configuration entry, which follows the survivor's log. */
  readonly index: LogIndex;
  readonly term: Term;
  /** The new epoch. */
  readonly epoch: string;
  /**
   * The time of the first command that the survivor did not know to be committed. From there on, the lost members may
   * have committed other entries. Absent if there is no such command, or if the directory has no record of commits.
   */
  readonly unconfirmedFrom?: number;
}

/**
 * Forces a new configuration on the survivor of a lost majority. Raft cannot do this itself, because it cannot
 * distinguish lost members from unreachable ones. **Use it on one survivor only**: the one with the highest last term,
 * then the highest last index (see `verifyDataDir`). Use it only if the others will never return with their data.
 *
 * It appends a configuration entry in a new term, as if the survivor led that term, and gives the survivor a new epoch.
 * All of the survivor's entries become committed; any others are lost. If a lost member does return, it and the
 * survivor refuse each other because of the epoch. Members may rejoin with an empty directory and `join: true`, under
 * their old ids or new ones.
 *
 * After a crash midway, the survivor is isolated and does not lead: run it again.
 *
 * @throws RaftError `RAFT_CONFIG_INVALID` without `acceptDataLoss`, for invalid members, or for a directory that is
 *   empty, in use or another node's; `RAFT_STORAGE_CORRUPT`
 */
export async function recoverLostMajority(
  options: RecoverLostMajorityOptions,
  environment: OfflineEnvironment = DEFAULT_ENVIRONMENT,
): Promise<ForcedConfiguration> {
  checkNode(options, ["nodeId", "dataDir"]);
  const { dataDir } = options;
  const { fileSystem, random } = environment;
  if (!options.acceptDataLoss) {
    throw new RaftError(
      "RAFT_CONFIG_INVALID",
      "acceptDataLoss must be true: acknowledged commands may be lost",
    );
  }
  const { self, configuration } = parseMembers(options.members, options.nodeId);
  const identity = await readIdentity(fileSystem, dataDir);
  if (identity === undefined) throw new RaftError("RAFT_CONFIG_INVALID", `${dataDir} holds no node's data`);
  const lock = await lockData(environment, dataDir);
  try {
    const data = await openDataDirectory({
      fileSystem,
      directory: dataDir,
      random,
      clusterId: identity.clusterId,
      nodeId: self,
      // The first members do not change; the new entry lists the new members.
      bootstrap: NO_MEMBERS,
      segmentBytes: SEGMENT_BYTES,
      level: options.level,
    });
    const epoch = randomName(random);
    // Written first, so that the old members are refused even if the next steps fail. With a new incarnation the
    // survivor disregards the bindings in its old cluster entries (driver/members/admission.ts).
    await writeIdentity(fileSystem, dataDir, {
      ...data.identity,
      epoch,
      incarnation: randomName(random),
      peers: {},
    });
    const entry = forcedEntry(data.recovered, configuration.members, epoch);
    await data.log.append([{ hardState: { currentTerm: entry.term, votedFor: self }, entries: [entry] }]);
    await data.log.close();
    const unconfirmed = firstUnconfirmed(data.recovered);
    return {
      index: entry.index,
      term: entry.term,
      epoch,
      ...(unconfirmed && { unconfirmedFrom: unconfirmed.at }),
    };
  } finally {
    await lock.release();
  }
}

const SEGMENT_BYTES = 16 << 20;

function firstUnconfirmed({ committed, snapshot, base, entries }: RecoveredState): Entry | undefined {
  if (committed === undefined) return undefined;
  const confirmed = Math.max(committed.index, snapshot?.index ?? 0) - base.index;
  for (const entry of entries.slice(Math.min(confirmed, entries.length)))
    if (entry.type === "command") return entry;
  return undefined;
}

function forcedEntry(recovered: RecoveredState, members: readonly Member[], history: string): Entry {
  const last = recovered.entries.at(-1);
  return {
    index: logIndex((last ?? recovered.base).index + 1),
    term: term(recovered.hardState.currentTerm + 1),
    at: last?.at ?? recovered.snapshot?.at ?? unixMillis(0),
    type: "config",
    session: 0,
    seq: 0,
    data: encodeConfiguration({ members, history }),
  };
}
