// Posts an item of the list of changes as a Standard Webhook: https://www.standardwebhooks.com
import { createHmac } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type Change, fetchOverHttp1, retryPause } from "@quorumbook/client";
import { retryAfterMs } from "@quorumbook/sources";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import type { Shell } from "../shell.ts";

export interface Receiver {
  readonly url: URL;
  /** Each one signs, so that during a rotation the receiver may know either. */
  readonly secrets: readonly Buffer[];
  readonly warn: (line: string) => void;
}

export interface Message {
  readonly id: string;
  readonly type: string;
  readonly timestamp: string;
  readonly data: Change | readonly Change[];
}

const ANSWER_MS = 15_000;
/** The first pause is short, because all later items wait. It doubles with each failure of the same item. */
const PAUSE_MS = 100;
const PAUSE_MS_MAX = 300_000;
/** The standard asks for a secret of at least this size. */
const SECRET_BYTES_MIN = 24;

/** @throws CommandError if the secret is missing or too short, or the address has a password */
export function webhookSecrets(env: Shell["env"], url: URL): Buffer[] {
  if (url.username !== "" || url.password !== "")
    throw new CommandError(
      "--post takes no name or password. The receiver checks the signature instead",
      exitCodes.usage,
    );
  const secrets = (env["QUORUMBOOK_WEBHOOK_SECRET"]?.match(/[^\s,]+/g) ?? [""]).map((text) =>
    Buffer.from(/^(?:whsec_)?([A-Za-z\d+/]+={0,2})$/.exec(text)?.[1] ?? "", "base64"),
  );
  if (secrets.every(({ length }) => length >= SECRET_BYTES_MIN)) return secrets;
  throw new CommandError(
    `QUORUMBOOK_WEBHOOK_SECRET must be whsec_ and at least ${SECRET_BYTES_MIN} bytes in base64. This makes one: echo whsec_$(openssl rand -base64 32)`,
    exitCodes.config,
  );
}

/** Returns once the receiver has accepted the message. @throws CommandError if it responds 410, which asks for no more */
export async function deliver(receiver: Receiver, { id, ...payload }: Message): Promise<void> {
  const body = JSON.stringify(payload);
  for (let pause = PAUSE_MS; ; pause = Math.min(pause * 2, PAUSE_MS_MAX)) {
    const failure = await post(receiver, id, body);
    if (failure === undefined) return;
    const pauseMs = (failure.waitMs ?? 0) + retryPause(pause, Math.random(), undefined);
    receiver.warn(
      `${receiver.url.origin} ${failure.why}. Retrying ${id} in ${(pauseMs / 1_000).toFixed(1)} s`,
    );
    // A timer of more than 24 days would fire at once.
    for (let left = pauseMs; left > 0; left -= PAUSE_MS_MAX) await sleep(Math.min(left, PAUSE_MS_MAX));
  }
}

async function post(
  { url, secrets }: Receiver,
  id: string,
  body: string,
): Promise<{ readonly why: string; readonly waitMs?: number } | undefined> {
  const timestamp = String(Math.floor(Date.now() / 1_000));
  const headers = {
    "content-type": "application/json",
    "webhook-id": id,
    "webhook-timestamp": timestamp,
    "webhook-signature": secrets
      .map(
        (secret) =>
          `v1,${createHmac("sha256", secret).update(`${id}.${timestamp}.${body}`).digest("base64")}`,
      )
      .join(" "),
  };
  let response: Response;
  try {
    // A redirect could take customers' data to an address that nobody has chosen.
    response = await fetchOverHttp1(url, {
      method: "POST",
      headers,
      body,
      redirect: "manual",
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    await response.body?.cancel();
  } catch (error) {
    const { cause, message } = error as Error;
    return { why: `does not respond: ${cause instanceof Error ? cause.message : message}` };
  }
  if (response.ok) return undefined;
  if (response.status === 410)
    throw new CommandError(`${url.origin} has responded with 410, so it wants no more items`);
  return {
    why: `responded with ${response.status}`,
    waitMs: retryAfterMs(response.headers.get("retry-after")),
  };
}
