// What `quorumbook recover` does to copies of data directories. On a member's own directory these steps would break
// Raft's guarantees, so the published library leaves them out.
import { type Member, NO_MEMBERS } from "../core/configuration.ts";
import type { LogPosition } from "../core/entry.ts";
import { openDataDirectory } from "../driver/disk/recover.ts";
import { latestInLog } from "../driver/members/first-members.ts";
import { cutLog, isCorruption } from "../storage/cut-log.ts";
import { MARK_NAME } from "../storage/durable-mark.ts";
import { type Identity, missingIdentity, readIdentity, writeIdentity } from "../storage/identity.ts";
import { randomName } from "../storage/random-name.ts";
import { nodeId } from "../units.ts";
import { DEFAULT_ENVIRONMENT, type OfflineEnvironment } from "./offline-environment.ts";

export interface SalvagedCopy extends Pick<Identity, "clusterId" | "nodeId" | "epoch"> {
  readonly last: LogPosition;
  /** The node knew the entries up to this one to be committed. */
  readonly commitIndex: number;
  /** Undefined if the log does not name them, because they are still the first ones. */
  readonly members: readonly Member[] | undefined;
  /** Whether a node would not start on the original. Such a copy may run only after `recoverLostMajority`. */
  readonly isShortened: boolean;
}

/** The copy takes only a few more records, and a node begins a segment of its own size. */
const SEGMENT_BYTES = 1 << 16;

/**
 * Opens a copy as a starting node would. If that fails, it keeps the readable beginning of the log.
 *
 * @throws RaftError `RAFT_STORAGE_CORRUPT` if that does not help
 */
export async function salvageCopy(
  directory: string,
  environment: OfflineEnvironment = DEFAULT_ENVIRONMENT,
): Promise<SalvagedCopy> {
  const { fileSystem } = environment;
  const { clusterId, nodeId, epoch } = await identityIn(directory, environment);
  const logDirectory = `${directory}/log`;
  const open = () =>
    openDataDirectory({
      ...environment,
      directory,
      clusterId,
      nodeId,
      bootstrap: NO_MEMBERS,
      segmentBytes: SEGMENT_BYTES,
    });
  let isShortened = false;
  const openAfter = (repair: () => Promise<void>) => async (error: unknown) => {
    if (!isCorruption(error) || !(await fileSystem.list(directory)).includes("log")) throw error;
    isShortened = true;
    await repair();
    return await open();
  };
  // In a copy of a running node, the mark is often newer than the segments, and nothing else is wrong.
  const dropMark = async (): Promise<void> => {
    if ((await fileSystem.list(logDirectory)).includes(MARK_NAME))
      await fileSystem.remove(`${logDirectory}/${MARK_NAME}`);
  };
  const { log, recovered } = await open()
    .catch(openAfter(dropMark))
    .catch(openAfter(() => cutLog(fileSystem, logDirectory)));
  const { index, term } = recovered.entries.at(-1) ?? recovered.base;
  // The cut may have taken the record of the term, and a log must never be ahead of its term.
  if (term > recovered.hardState.currentTerm)
    await log.append([{ hardState: { currentTerm: term, votedFor: null }, entries: [] }]);
  await log.close();
  const commitIndex = Math.min(
    index,
    Math.max(recovered.committed?.index ?? 0, recovered.snapshot?.index ?? 0),
  );
  return {
    clusterId,
    nodeId,
    epoch,
    last: { index, term },
    commitIndex,
    members: latestInLog(recovered)?.members,
    isShortened,
  };
}

/**
 * Makes the copy of a survivor another member's directory, as if the survivor had replicated its log there. The copy must
 * be from after `recoverLostMajority`, whose epoch ends that member's earlier votes, and from before the next start.
 */
export async function reassignCopy(
  directory: string,
  member: string,
  environment: OfflineEnvironment = DEFAULT_ENVIRONMENT,
): Promise<void> {
  const identity = await identityIn(directory, environment);
  await writeIdentity(environment.fileSystem, directory, {
    ...identity,
    nodeId: nodeId(member),
    incarnation: randomName(environment.random),
  });
}

async function identityIn(directory: string, { fileSystem }: OfflineEnvironment): Promise<Identity> {
  const identity = await readIdentity(fileSystem, directory);
  if (identity === undefined) throw missingIdentity(directory);
  return identity;
}
