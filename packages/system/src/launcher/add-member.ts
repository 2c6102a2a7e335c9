import { QuorumbookClient } from "@quorumbook/client";
import { CommandError } from "../lib/command-error.ts";
import { until } from "../lib/until.ts";
import type { AdminCredentials } from "./create-admin.ts";
import { HOST } from "./ports.ts";
import type { NodeSpec } from "./process-plan.ts";

/** How long a learner may take to receive the log, in ms. */
const CATCH_UP_MS = 120_000;

/** Makes a running node a member, through the operators' routes. @throws CommandError where the cluster refuses it */
export async function addMember(
  entry: string,
  { username, password }: AdminCredentials,
  { name, raftPort }: NodeSpec,
  votes: boolean,
): Promise<void> {
  const operator = new QuorumbookClient({ url: entry });
  const problem = await operator.login(username, password);
  if (problem !== null) throw new CommandError(`cannot log in to add ${name}: ${problem.detail}`);
  const added = await operator.commands.addLearner(name, `${HOST}:${raftPort}`);
  if (!added.ok) throw new CommandError(`${name} was not added: ${added.problem.detail}`);
  if (!votes) return;
  let refusal = "";
  const promoted = await until(async () => {
    const answer = await operator.commands.promoteMember(name);
    if (!answer.ok) refusal = answer.problem.detail;
    return answer.ok;
  }, CATCH_UP_MS);
  if (promoted !== true) throw new CommandError(`${name} could not be promoted to a voter: ${refusal}`);
}
