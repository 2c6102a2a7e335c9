// Requests to a live service: its errors, and what is left of its quota.
import { decodeText, EncodingError, InputError } from "@quorumbook/server-kit/text";
import { fetchOverHttp1 } from "@quorumbook/client";
import { retryAfterMs } from "./retry-after.ts";
import { checkJson, FILE_BYTES_MAX } from "../files/limits.ts";
import { textAt } from "../formats/json.ts";
import type { Get } from "./service.ts";

const ANSWER_MS = 30_000;
/** A wrong key or a spent quota does not mend itself within minutes. */
const REFUSED_MS = 60 * 60_000;
const WAIT_MS_MAX = 24 * 60 * 60_000;
const HEADERS = ["retry-after", "x-requestcounter-reset", "x-requests-remaining"];

/** The service did not give what was asked. The message never has the address, because a key may be part of it. */
export class SourceError extends Error {
  /** How long the service wants to be left alone. */
  readonly waitMs: number;

  /** The status of its response, or `timeout` if that did not come in time. */
  readonly status: number | "timeout" | undefined;

  constructor(message: string, waitMs = 0, status?: number | "timeout") {
    super(message);
    this.name = "SourceError";
    this.waitMs = waitMs;
    this.status = status;
  }
}

/** An answer as it came, with the headers that a feed reads. */
export interface RawAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Carries one request to a service. @throws SourceError if no answer comes */
export type Transport = (path: string, headers: Readonly<Record<string, string>>) => Promise<RawAnswer>;

export function overHttp(
  url: string,
  {
    encoding,
    timeoutMs = ANSWER_MS,
  }: { readonly encoding?: string | undefined; readonly timeoutMs?: number } = {},
): Transport {
  return async (path, headers) => {
    try {
      // A redirect would carry the key to another host.
      const response = await fetchOverHttp1(`${url.replace(/\/+$/, "")}/${path}`, {
        // A service that has a complaint can then tell which program it concerns.
        headers: { "user-agent": "Quorumbook", ...headers },
        redirect: "manual",
        signal: AbortSignal.timeout(timeoutMs),
      });
      const read = [...response.headers].filter(([name]) => HEADERS.includes(name));
      return {
        status: response.status,
        headers: Object.fromEntries(read),
        body: await textOf(response, encoding),
      };
    } catch (error) {
      if (error instanceof SourceError) throw error;
      const { name = "", cause } = error as { name?: string; cause?: { code?: string } };
      if (name === "TimeoutError") throw new SourceError("it does not answer in time", 0, "timeout");
      throw new SourceError(`it does not answer (${cause?.code ?? name})`);
    }
  };
}

export class Connection {
  readonly #transport: Transport;
  readonly #onQuota: ((left: number) => void) | undefined;

  /** @param onQuota gets the credits that are left this month, if the service counts them */
  constructor(transport: Transport, onQuota?: (left: number) => void) {
    this.#transport = transport;
    this.#onQuota = onQuota;
  }

  readonly get: Get = async (path, headers = {}) => {
    const answer = await this.#transport(path, headers);
    const left = Number(answer.headers["x-requests-remaining"] ?? Number.NaN);
    if (left >= 0) this.#onQuota?.(Math.floor(left));
    const json = jsonOf(answer.body);
    if (answer.status >= 300) throw errorOf(answer, json);
    if (json === undefined) throw new SourceError("its answer is not JSON");
    return json;
  };
}

async function textOf({ body, ok }: Response, encoding: string | undefined): Promise<string> {
  const [reader, parts] = [body?.getReader(), [] as Uint8Array<ArrayBuffer>[]];
  let size = 0;
  for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) {
    parts.push(part.value);
    if ((size += part.value.length) <= FILE_BYTES_MAX) continue;
    await reader?.cancel();
    throw new SourceError("its answer has more than 20 MB");
  }
  try {
    return decodeText(new Uint8Array(await new Blob(parts).arrayBuffer()), encoding);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // The status says more than a page that cannot be read.
    if (!ok || !(error instanceof EncodingError)) return "";
    if (error.remedy === "dropName")
      throw new SourceError("its answer is UTF-8. Remove the service's setting that ends with _ENCODING");
    throw new SourceError(
      `its answer is not ${encoding ?? "UTF-8"}. Name its encoding in the service's setting that ends with _ENCODING`,
    );
  }
}

function jsonOf(text: string): unknown {
  try {
    checkJson(text, "its answer");
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof InputError) throw new SourceError(error.message);
    return undefined;
  }
}

function errorOf({ status, headers }: RawAnswer, json: unknown): SourceError {
  const words = [`it answers ${status}`, textAt(json, "error_code"), textAt(json, "message")]
    .filter(Boolean)
    .join(": ");
  const asked =
    headers["retry-after"] ?? (status === 429 ? headers["x-requestcounter-reset"] : undefined) ?? "";
  const askedMs = retryAfterMs(asked);
  if (askedMs > 0) return new SourceError(words, Math.min(askedMs, WAIT_MS_MAX), status);
  return new SourceError(words, status === 401 || status === 403 ? REFUSED_MS : 0, status);
}
