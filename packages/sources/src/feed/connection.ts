// Requests to a live service: its errors, and what is left of its quota.
import { FILE_BYTES_MAX } from "../files/limits.ts";
import { textAt } from "../formats/json.ts";
import type { Get } from "./service.ts";

const ANSWER_MS = 30_000;
/** A wrong key or a spent quota does not mend itself within minutes. */
const REFUSED_MS = 60 * 60_000;
const WAIT_MS_MAX = 24 * 60 * 60_000;

/** The service did not give what was asked. The message never has the address, because a key may be part of it. */
export class SourceError extends Error {
  /** How long the service wants to be left alone. */
  readonly waitMs: number;

  constructor(message: string, waitMs = 0) {
    super(message);
    this.name = "SourceError";
    this.waitMs = waitMs;
  }
}

export class Connection {
  /** The credits that are left this month, if the service counts them. */
  quotaLeft: number | undefined;
  readonly #url: string;

  constructor(url: string) {
    this.#url = url.replace(/\/+$/, "");
  }

  readonly get: Get = async (path, headers = {}) => {
    let response: Response;
    let text: string;
    try {
      // A redirect would carry the key to another host.
      response = await fetch(`${this.#url}/${path}`, {
        headers,
        redirect: "manual",
        signal: AbortSignal.timeout(ANSWER_MS),
      });
      text = await textOf(response);
    } catch (error) {
      if (error instanceof SourceError) throw error;
      const { name = "", cause } = error as { name?: string; cause?: { code?: string } };
      throw new SourceError(`it does not answer (${cause?.code ?? name})`);
    }
    const left = Number(response.headers.get("x-requests-remaining") ?? Number.NaN);
    if (left >= 0) this.quotaLeft = Math.floor(left);
    const json = jsonOf(text);
    if (!response.ok) throw errorOf(response, json);
    if (json === undefined) throw new SourceError("its answer is not JSON");
    return json;
  };
}

async function textOf({ body }: Response): Promise<string> {
  const [reader, decoder] = [body?.getReader(), new TextDecoder()];
  let [text, bytes] = ["", 0];
  for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) {
    text += decoder.decode(part.value, { stream: true });
    if ((bytes += part.value.length) <= FILE_BYTES_MAX) continue;
    await reader?.cancel();
    throw new SourceError("its answer has more than 20 MB");
  }
  return text;
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function errorOf({ status, headers }: Response, json: unknown): SourceError {
  const words = [`it answers ${status}`, textAt(json, "error_code"), textAt(json, "message")]
    .filter(Boolean)
    .join(": ");
  const asked =
    headers.get("retry-after") ?? (status === 429 ? headers.get("x-requestcounter-reset") : null) ?? "";
  const askedMs = /^\d+$/.test(asked) ? Number(asked) * 1000 : Date.parse(asked) - Date.now();
  if (askedMs > 0) return new SourceError(words, Math.min(askedMs, WAIT_MS_MAX));
  return new SourceError(words, status === 401 || status === 403 ? REFUSED_MS : 0);
}
