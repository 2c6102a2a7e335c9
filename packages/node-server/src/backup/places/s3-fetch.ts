// The requests of s3mini get their signature, time limit and retries here, because it knows no session token.
import { setTimeout as sleep } from "node:timers/promises";
import { AwsV4Signer } from "aws4fetch";

export interface S3Access {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Temporary credentials have one. */
  readonly sessionToken?: string;
  readonly region: string;
}

/** An answer must begin within this time, plus the time of the request's body at 100 KB/s. */
const ANSWER_MS = 10_000;
const BYTES_PER_MS = 100;
/** A restore reads thousands of objects, and one lost request must not end it. */
const READ_PAUSES_MS = [100, 500, 2_000];

export function s3Fetch(access: S3Access): typeof fetch {
  const cache = new Map<string, ArrayBuffer>();
  return async (input, { method = "GET", headers: given = {}, body = null } = {}) => {
    const url = input instanceof Request ? input.url : input.toString();
    const send = async (): Promise<Response> => {
      const signer = new AwsV4Signer({ ...access, service: "s3", cache, url, method, headers: given });
      return await fetchInTime(url, { method, headers: (await signer.sign()).headers, body });
    };
    for (const pauseMs of method === "GET" ? READ_PAUSES_MS : []) {
      const answer = await send().catch(() => undefined);
      if (answer !== undefined && answer.status < 500 && answer.status !== 429) return answer;
      await answer?.body?.cancel().catch(() => undefined);
      await sleep(pauseMs);
    }
    return await send();
  };
}

/** The limit ends with the answer's head, because a download may take long. */
async function fetchInTime(url: string, request: RequestInit): Promise<Response> {
  const giveUp = new AbortController();
  const bytes = request.body instanceof Uint8Array ? request.body.length : 0;
  const timer = setTimeout(
    () => giveUp.abort(new Error("the store does not answer")),
    ANSWER_MS + bytes / BYTES_PER_MS,
  );
  try {
    return await fetch(url, { ...request, signal: giveUp.signal });
  } finally {
    clearTimeout(timer);
  }
}
