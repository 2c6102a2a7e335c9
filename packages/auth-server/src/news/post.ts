// The one place from which this server posts to an address that a user gave it.
import { type IncomingMessage, request as httpRequest } from "node:http";
import { request as httpsRequest } from "node:https";
import type { Delivery } from "./message.ts";

/** Chrome and its relatives, Firefox, Safari, and Edge on Windows. */
const PUSH_HOSTS =
  /^(?:fcm\.googleapis\.com|jmt17\.google\.com|[a-z\d-]+\.(?:push\.services\.mozilla|push\.apple|notify\.windows)\.com)$/;
const HOSTS = {
  push: PUSH_HOSTS,
  discord: /^(?:(?:ptb\.|canary\.)?discord|discordapp)\.com$/,
  slack: /^hooks\.slack\.com$/,
  telegram: /^api\.telegram\.org$/,
};
const TIMEOUT_MS = 10_000;
const ANSWER_LENGTH_MAX = 4_096;

export type Service = keyof typeof HOSTS;

export interface Post {
  readonly service: Service;
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array<ArrayBuffer>;
  /** Reads a refusal. If it says that the receiver has moved, this returns the post to its new place. */
  readonly follow?: (refusal: string) => Post | undefined;
}

/** @param origins those that the server's settings add */
export function mayPostTo(service: Service, url: URL, origins: readonly string[]): boolean {
  if (url.username !== "" || url.password !== "") return false;
  if (url.protocol === "https:" && url.port === "" && HOSTS[service].test(url.hostname)) return true;
  return /^https?:$/.test(url.protocol) && origins.includes(url.origin);
}

/** Makes one attempt, and follows no redirect. The host is checked again, because the settings may have changed. */
export async function post(
  { service, url, headers, body, follow }: Post,
  origins: readonly string[],
): Promise<Delivery> {
  if (!mayPostTo(service, url, origins)) return { type: "failed", reason: "its host is not allowed" };
  const answer = await send(url, { "user-agent": "Quorumbook", ...headers }, body);
  if (answer === "unsent") return { type: "later", reason: "it could not be reached" };
  if (answer === "unanswered") return { type: "failed", reason: "it gave no answer" };
  const { statusCode: status = 0 } = answer;
  const text = await beginningOf(answer);
  if (status >= 200 && status < 300) return { type: "sent" };
  const moved = status === 400 ? follow?.(text) : undefined;
  if (moved !== undefined) return await post(moved, origins);
  const reason = `it answered with the status ${status}`;
  if (status === 404 || status === 410) return { type: "gone", reason };
  // After any other error, such as that of a proxy, the message may have arrived.
  const asksForRepeat = status === 429 || (status === 503 && "retry-after" in answer.headers);
  return { type: asksForRepeat ? "later" : "failed", reason };
}

/** `fetch` does not tell whether a request failed before its connection stood. */
function send(
  url: URL,
  headers: Post["headers"],
  body: Post["body"],
): Promise<IncomingMessage | "unsent" | "unanswered"> {
  const isTls = url.protocol === "https:";
  const options = { method: "POST", headers, signal: AbortSignal.timeout(TIMEOUT_MS) };
  return new Promise((resolve) => {
    let isConnected = false;
    (isTls ? httpsRequest : httpRequest)(url, options, resolve)
      .once("socket", (socket) => {
        if (socket.connecting) socket.once(isTls ? "secureConnect" : "connect", () => (isConnected = true));
        else isConnected = true;
      })
      .on("error", () => resolve(isConnected ? "unanswered" : "unsent"))
      .end(body);
  });
}

function beginningOf(answer: IncomingMessage): Promise<string> {
  return new Promise((resolve) => {
    let text = "";
    answer.once("close", () => resolve(text));
    answer.setEncoding("utf8").on("data", (part: string) => {
      text += part;
      if (text.length > ANSWER_LENGTH_MAX) answer.destroy();
    });
  });
}
