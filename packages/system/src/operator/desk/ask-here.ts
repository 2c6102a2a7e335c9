// Asks a node on this machine, with the key in its folder instead of an account.
import { setTimeout as sleep } from "node:timers/promises";
import { fetchOverHttp1 } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { nodesHere } from "../online/nodes-here.ts";
import type { Shell } from "../shell.ts";

/** An election takes about a second. */
const ROUNDS = 5;
const ANSWER_MS = 15_000;

/** @param asked the body of a write that is safe to repeat; undefined for a read */
export async function askHere<Answer>(
  env: Shell["env"],
  path: string,
  asked: object | undefined,
  ifUnanswered: string,
): Promise<Answer> {
  const nodes = await nodesHere(env);
  let failure = "";
  for (let round = 0; round < ROUNDS; round += 1) {
    await sleep(round === 0 ? 0 : 1_000);
    for (const { url, key } of nodes) {
      const answer = await fetchOverHttp1(url + path, {
        headers: { authorization: `Bearer ${key}`, "content-type": "application/json" },
        ...(asked && { method: "POST", body: JSON.stringify(asked) }),
        signal: AbortSignal.timeout(ANSWER_MS),
      }).catch(() => undefined);
      const body = (await answer?.json().catch(() => undefined)) as
        | (Answer & { detail?: string })
        | undefined;
      if (answer?.ok && body !== undefined) return body;
      failure = body?.detail ?? `${url} does not respond.`;
      if (answer?.status === 400 || answer?.status === 409) throw new CommandError(failure);
    }
  }
  throw new CommandError(`${ifUnanswered}. ${failure} Retry, here or on another machine`);
}
