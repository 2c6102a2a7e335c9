import { type Commands, QuorumbookClient } from "@quorumbook/client";
import { CommandError } from "../lib/command-error.ts";
import { until } from "../lib/until.ts";
import { HOST } from "./ports.ts";
import type { NodeSpec } from "./process-plan.ts";

/** How long a learner may take to receive the log, in ms. */
const CATCH_UP_MS = 120_000;
const SIGN_IN_MS = 10_000;

/** Makes a running node a member, through the operators' routes. @throws CommandError where the cluster refuses it */
export async function addMember(
  entry: string,
  refreshToken: string,
  { name, raftPort }: NodeSpec,
  votes: boolean,
): Promise<void> {
  let operator = await signIn(entry, `quorumbook_refresh=${refreshToken}`);
  const added = await operator.commands.addLearner(name, `${HOST}:${raftPort}`);
  if (!added.ok) throw new CommandError(`${name} was not added: ${added.problem.detail}`);
  if (!votes) return;
  let refusal = "";
  const promoted = await until(async () => {
    const answer = await operator.commands.promoteMember(name);
    if (answer.ok) return true;
    refusal = answer.problem.detail;
    if (answer.problem.status === 401) operator = await signIn(entry, operator.cookie);
    return false;
  }, CATCH_UP_MS);
  if (promoted !== true) throw new CommandError(`${name} could not be promoted to a voter: ${refusal}`);
}

/** Exchanges the session's cookie for an access token and the next cookie. */
async function signIn(entry: string, cookie: string): Promise<{ commands: Commands; cookie: string }> {
  const request = { method: "POST", headers: { cookie }, signal: AbortSignal.timeout(SIGN_IN_MS) };
  const response = await fetch(`${entry}/api/auth/refresh`, request).catch((cause: unknown) => {
    throw new CommandError(`cannot log in to add a node: ${String(cause)}`, undefined, { cause });
  });
  if (!response.ok)
    throw new CommandError(`cannot log in to add a node: auth-server answers ${response.status}`);
  const { accessToken } = (await response.json()) as { accessToken: string };
  const cookies = response.headers.getSetCookie().map((line) => line.split(";")[0]);
  return {
    commands: new QuorumbookClient({ url: entry, key: accessToken }).commands,
    cookie: cookies.join("; "),
  };
}
