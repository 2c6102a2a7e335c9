// The requests of s3mini get their signature and time limits here, because it knows no session token.
import { AwsV4Signer } from "aws4fetch";
import { PlaceError } from "./port.ts";
import type { S3Credentials } from "./s3-credentials.ts";

export interface S3Access {
  readonly credentials: () => Promise<S3Credentials>;
  readonly region: string;
}

/** The store may be silent this long. Before an answer begins, the time of the request's body at 100 KB/s is added. */
const SILENCE_MS = 10_000;
const BYTES_PER_MS = 100;
/** A repeat does not change these answers. */
const REFUSALS: ReadonlySet<number> = new Set([301, 400, 401, 403]);

/** @returns a `fetch` that throws PlaceError if the store refuses */
export function s3Fetch({ credentials, region }: S3Access): typeof fetch {
  const cache = new Map<string, ArrayBuffer>();
  return async (input, { method = "GET", headers = {}, body = null } = {}) => {
    const url = input instanceof Request ? input.url : input.toString();
    const keys = await credentials();
    // The cache has a key for each secret and day, and secrets may change every hour.
    if (cache.size > 1) cache.clear();
    const signer = new AwsV4Signer({ ...keys, region, service: "s3", cache, url, method, headers });
    const answer = await fetchInTime(url, { method, headers: (await signer.sign()).headers, body });
    if (REFUSALS.has(answer.status)) throw refusalOf(answer.status, await answer.text(), keys);
    return answer;
  };
}

function refusalOf(status: number, xml: string, { sessionToken }: S3Credentials): PlaceError {
  const [code = "Unknown", message] = ["Code", "Message"].map(
    (name) => new RegExp(`<${name}>([^<]{1,300})<`).exec(xml)?.[1],
  );
  const advice =
    sessionToken !== undefined && /Token|AccessKey|AccessDenied/.test(code)
      ? ". The temporary credentials may have expired: keep new ones in AWS_SHARED_CREDENTIALS_FILE"
      : "";
  return new PlaceError(`S3 returned ${status} – ${code}${message ? ` (${message})` : ""}${advice}`);
}

/** A download may take long, so the limit is on each wait for the store, and not on the whole. */
async function fetchInTime(url: string, request: RequestInit): Promise<Response> {
  const giveUp = new AbortController();
  const within = <Result>(ms: number, waited: Promise<Result>): Promise<Result> => {
    const timer = setTimeout(() => giveUp.abort(new Error("the store does not answer")), ms);
    return waited.finally(() => clearTimeout(timer));
  };
  const bytes = request.body instanceof Uint8Array ? request.body.length : 0;
  const answer = await within(
    SILENCE_MS + bytes / BYTES_PER_MS,
    fetch(url, { ...request, signal: giveUp.signal }),
  );
  const reader = answer.body?.getReader();
  if (reader === undefined) return answer;
  const body = new ReadableStream<Uint8Array>({
    async pull(controller) {
      const { done, value } = await within(SILENCE_MS, reader.read());
      if (done) controller.close();
      else controller.enqueue(value);
    },
    cancel: (reason) => reader.cancel(reason),
  });
  return new Response(body, answer);
}
