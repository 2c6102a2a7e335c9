// Posts an item of the list of changes as a Standard Webhook: https://www.standardwebhooks.com
import { createHmac } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type Change, retryPause } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import type { Shell } from "../shell.ts";

export interface Receiver {
  readonly url: URL;
  readonly secret: Buffer;
  readonly warn: (line: string) => void;
}

const ANSWER_MS = 15_000;
/** The first pause is short, because all later items wait. It doubles with each failure of the same item. */
const PAUSE_MS = 100;
const PAUSE_MS_MAX = 300_000;
/** The standard asks for a secret of at least this size. */
const SECRET_BYTES_MIN = 24;

/** @throws CommandError if the secret is missing or too short, or the address has a password */
export function webhookSecret(env: Shell["env"], url: URL): Buffer {
  if (url.username !== "" || url.password !== "")
    throw new CommandError(
      "--post takes no name or password. The receiver checks the signature instead",
      exitCodes.usage,
    );
  const base64 = /^(?:whsec_)?([A-Za-z\d+/]+={0,2})$/.exec(
    env["QUORUMBOOK_WEBHOOK_SECRET"]?.trim() ?? "",
  )?.[1];
  const secret = Buffer.from(base64 ?? "", "base64");
  if (secret.length >= SECRET_BYTES_MIN) return secret;
  throw new CommandError(
    `QUORUMBOOK_WEBHOOK_SECRET must be whsec_ and at least ${SECRET_BYTES_MIN} bytes in base64. This makes one: echo whsec_$(openssl rand -base64 32)`,
    exitCodes.config,
  );
}

/** Returns once the receiver has taken the item. @throws CommandError if it answers 410, which asks for no more */
export async function deliver(receiver: Receiver, change: Change): Promise<void> {
  const body = JSON.stringify({ type: change.type, timestamp: change.at, data: change });
  for (let pause = PAUSE_MS; ; pause = Math.min(pause * 2, PAUSE_MS_MAX)) {
    const failure = await post(receiver, change.id, body);
    if (failure === undefined) return;
    const pauseMs = Math.min(retryPause(pause, Math.random(), failure.retryAfter), PAUSE_MS_MAX);
    receiver.warn(
      `${receiver.url.origin} ${failure.why}. Item ${change.id} is repeated in ${(pauseMs / 1_000).toFixed(1)} s`,
    );
    await sleep(pauseMs);
  }
}

async function post(
  { url, secret }: Receiver,
  id: string,
  body: string,
): Promise<{ readonly why: string; readonly retryAfter?: number } | undefined> {
  const timestamp = String(Math.floor(Date.now() / 1_000));
  const headers = {
    "content-type": "application/json",
    "webhook-id": id,
    "webhook-timestamp": timestamp,
    "webhook-signature": `v1,${createHmac("sha256", secret).update(`${id}.${timestamp}.${body}`).digest("base64")}`,
  };
  let response: Response;
  try {
    // A redirect could take customers' data to an address that nobody has chosen.
    response = await fetch(url, {
      method: "POST",
      headers,
      body,
      redirect: "manual",
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    await response.body?.cancel();
  } catch (error) {
    const { cause, message } = error as Error;
    return { why: `does not answer: ${cause instanceof Error ? cause.message : message}` };
  }
  if (response.ok) return undefined;
  if (response.status === 410)
    throw new CommandError(`${url.origin} has answered 410, so it wants no more items`);
  const retryAfter = Number(response.headers.get("retry-after"));
  return { why: `has answered ${response.status}`, ...(retryAfter > 0 && { retryAfter }) };
}
