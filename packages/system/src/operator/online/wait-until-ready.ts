import { setTimeout as pause } from "node:timers/promises";
import { addressOf, fetchOverHttp1 } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";

const PAUSE_MS = 200;
/** A paused node never answers. */
const ANSWER_MS = 2_000;

/**
 * Polls a node until it is ready.
 *
 * @returns how long that took, in ms
 * @throws CommandError with the node's last answer
 */
export async function waitUntilReady(address: URL, timeoutMs: number): Promise<number> {
  const began = performance.now();
  for (;;) {
    const reason = await probe(address);
    const waited = performance.now() - began;
    if (reason === undefined) return Math.round(waited);
    if (waited >= timeoutMs) {
      throw new CommandError(`${address.host} is not ready after ${timeoutMs / 1000} s: ${reason}`);
    }
    await pause(PAUSE_MS);
  }
}

/** Why the node is not ready; undefined if it is. */
async function probe(address: URL): Promise<string | undefined> {
  try {
    const response = await fetchOverHttp1(addressOf(address, "/readyz"), {
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    return response.ok ? undefined : `status ${response.status}, ${await response.text()}`;
  } catch (error) {
    const { cause } = error as Error;
    return cause instanceof Error ? cause.message : (error as Error).message;
  }
}
