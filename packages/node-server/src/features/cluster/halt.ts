// The entry at which a node waits, and the operator's decision to set it aside.
import { ProblemError } from "../../contract/problem-codes.ts";
import { type Deadline, REQUEST_WAIT_MS } from "../../replication/log/deadline.ts";
import { LOG_REFUSALS } from "../../replication/log/log-refusals.ts";
import { LogError, type ReplicatedLog } from "../../replication/log/replicated-log.ts";
import type { HaltAnswer } from "./schemas.ts";

export function haltAnswer(log: ReplicatedLog): HaltAnswer {
  const { nodeId, halt } = log.status();
  if (halt === undefined || halt.stands === true) return { nodeId, halt: null };
  const { index, release, error, obstacles, missing } = halt;
  return { nodeId, halt: { index, release, error, obstacles: [...obstacles], missing: [...missing] } };
}

/** @throws ProblemError with the log's own reason, which names the member that is in the way */
export async function setAside(log: ReplicatedLog, index: number, deadline: Deadline): Promise<void> {
  try {
    await log.setAside(index, deadline.within(REQUEST_WAIT_MS));
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    const detail = `Entry ${index} is not quarantined${error.code === "outcome_unknown" ? " yet" : ""}: ${error.message}.`;
    throw new ProblemError({ ...LOG_REFUSALS[error.code], detail }, { cause: error });
  }
}
