// The lasting stream on which the entry point hands requests to a game node. It opens with CONNECT on the node's port.
// Each request is one line of JSON, and each answer one frame. Answers come as they are ready, so a slow request delays
// no other. The stream has no rights of its own: each request brings its caller's token.

export const REQUEST_STREAM = {
  /** The target of CONNECT. Its number is the version of the format. */
  target: "requests:1",
  /** The node's answer to CONNECT. The entry point sends no request before it. */
  greeting: "HTTP/1.1 200 OK\r\n\r\n",
  /** A node that takes a stream has this header on its answer to `/readyz`: the term in which it leads, or 0. */
  header: "quorumbook-request-stream",
  /** The entry point sends a request that could be longer by plain HTTP. */
  lineLengthMax: 32_768,
  /** The entry point closes a stream that is unused for so long. The node waits twice as long. */
  idleMs: 30_000,
} as const;

/** The headers that a request takes along, in their order. The node's routes can read no others. */
export const STREAMED_HEADERS = [
  "content-type",
  "authorization",
  "idempotency-key",
  "book-id",
  "book-min-index",
  "book-approval",
  "book-details",
  "accept-encoding",
  "if-none-match",
  "user-agent",
  "x-forwarded-for",
  "x-request-id",
] as const;

export type StreamedHeader = (typeof STREAMED_HEADERS)[number];

export interface StreamedRequest {
  /** The entry point numbers the requests of a stream from 1. */
  readonly number: number;
  readonly method: string;
  readonly url: string;
  /** One character a byte. */
  readonly body: string;
  readonly headers: { readonly [Name in StreamedHeader]?: string | undefined };
}

/** Write the line as Latin-1, so that each byte arrives as it was sent. */
export function requestLine(
  { number, method, url, body }: Omit<StreamedRequest, "headers">,
  header: (name: StreamedHeader) => string | undefined,
): string {
  return `${JSON.stringify([number, method, url, body, STREAMED_HEADERS.map(header)])}\n`;
}

/** @returns undefined unless the line is a request */
export function requestIn(line: string): StreamedRequest | undefined {
  const [number, method, url, body, values] = listIn(line);
  if (typeof number !== "number" || !Number.isSafeInteger(number) || number < 1) return undefined;
  if (typeof method !== "string" || typeof url !== "string" || typeof body !== "string") return undefined;
  if (!Array.isArray(values) || values.length !== STREAMED_HEADERS.length) return undefined;
  const headers: { [Name in StreamedHeader]?: string } = {};
  let at = 0;
  for (const name of STREAMED_HEADERS) {
    const value: unknown = values[at++];
    if (typeof value === "string") headers[name] = value;
    else if (value !== null) return undefined;
  }
  return { number, method, url, body, headers };
}

function listIn(line: string): readonly unknown[] {
  try {
    const list: unknown = JSON.parse(line);
    return Array.isArray(list) ? list : [];
  } catch {
    return [];
  }
}

export interface StreamedAnswer {
  /** That of its request. 0 is the node's last word: it has answered each request that it began. */
  readonly number: number;
  /** 0 hands the request back: the node has changed nothing, and needs it by plain HTTP. */
  readonly status: number;
  /** The header lines, each with its line break. They include the body's length. */
  readonly lines: string;
  /** One character a byte. */
  readonly body: string;
}

/**
 * A frame is a line of four numbers, then the headers and the body as the client gets them. Write it as Latin-1.
 *
 * @param headers names and values in turn
 */
export function answerFrame(
  number: number,
  status: number,
  headers: readonly string[],
  body: string | Buffer,
): string {
  const bytes = bytesOf(body);
  let lines = "";
  for (let at = 0; at < headers.length; at += 2) lines += `${headers[at]}: ${headers[at + 1]}\r\n`;
  lines += `content-length: ${bytes.length}\r\n`;
  return `${number} ${status} ${lines.length} ${bytes.length}\n${lines}${bytes}`;
}

/** Returns one character for each byte. A text in ASCII is that already. */
function bytesOf(body: string | Buffer): string {
  if (typeof body !== "string") return body.toString("latin1");
  return Buffer.byteLength(body) === body.length ? body : Buffer.from(body).toString("latin1");
}

export function handBackFrame(number: number): string {
  return `${number} 0 0 0\n`;
}

export const LAST_FRAME = handBackFrame(0);

const FRAME_HEAD = /(\d{1,15}) (0|[2-5]\d\d) (\d{1,5}) (\d{1,9})\n/y;
const FRAME_HEAD_LENGTH_MAX = 36;

/**
 * Reads the whole frames at the start of a text in Latin-1.
 *
 * @returns the rest, which begins the next frame; undefined if the text is damaged
 */
export function readFrames(text: string, onAnswer: (answer: StreamedAnswer) => void): string | undefined {
  for (let at = 0; ;) {
    FRAME_HEAD.lastIndex = at;
    const head = FRAME_HEAD.exec(text);
    if (head === null)
      return text.includes("\n", at) || text.length - at >= FRAME_HEAD_LENGTH_MAX
        ? undefined
        : text.slice(at);
    const linesAt = FRAME_HEAD.lastIndex;
    const bodyAt = linesAt + Number(head[3]);
    const end = bodyAt + Number(head[4]);
    if (end > text.length) return text.slice(at);
    const [number, status] = [Number(head[1]), Number(head[2])];
    onAnswer({ number, status, lines: text.slice(linesAt, bodyAt), body: text.slice(bodyAt, end) });
    at = end;
  }
}
