// Reads the head of a request with Node's own parser, llhttp, but without Node's request objects, which cost several
// times as much as the parsing. It accepts one plain form, and leaves every other request to Node's server.
// A second parser could read a request differently from Node's, which is how requests are smuggled. Node does not
// document this interface, so an untried version of Node gets the slower way.

export interface PlainHead {
  readonly method: string;
  readonly url: string;
  readonly rawHeaders: readonly string[];
  /** By name in lower case. No name came twice. */
  readonly headers: ReadonlyMap<string, string>;
  /** The bytes of the head, with its empty line. */
  readonly headBytes: number;
  readonly bodyBytes: number | "chunked";
}

/** @returns undefined unless the bytes begin with a whole head in the plain form */
export type ReadHead = (bytes: Buffer) => PlainHead | undefined;

/** Both are below the limits of Node's server, which refuses what is too long. */
const HEAD_BYTES_MAX = 8_192;
export const PLAIN_BODY_BYTES_MAX = 65_536;
/** The parser trims a value, but does not take every value that it trims to "chunked" as chunked. */
const CHUNKED = /\r\ntransfer-encoding: chunked\r\n/i;
const METHODS: ReadonlySet<string> = new Set(["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"]);

/**
 * Node does not document the parser, and a wrong call to it ends the process instead of throwing. So it is used only in
 * the versions with which it was tried.
 */
const NEWEST_TRIED_NODE = 26;
/** With this result of its callback, the parser stops after the head and reports how far it came. */
const STOP_AFTER_HEAD = 2;
const STRICT = 0;

type OnHead = (
  major: number,
  minor: number,
  rawHeaders: string[] | undefined,
  method: number,
  url: string | undefined,
  status: undefined,
  message: undefined,
  isUpgrade: boolean,
  keepsAlive: boolean,
) => number;

interface HttpCommon {
  readonly methods: readonly string[];
  readonly HTTPParser: {
    readonly REQUEST: number;
    readonly kOnHeaders: number;
    readonly kOnHeadersComplete: number;
    new (): {
      [callback: number]: OnHead | (() => void);
      initialize(type: number, resource: object, headBytesMax: number, leniency: number): void;
      execute(bytes: Buffer): number | Error;
    };
  };
}

/** @returns undefined if this Node's parser is unknown, or fails its test. Node's server then reads every request */
export function headReader(
  version = process.versions.node,
  load = (): unknown => process.getBuiltinModule("node:_http_common"),
): ReadHead | undefined {
  if (Number.parseInt(version, 10) > NEWEST_TRIED_NODE) return undefined;
  try {
    const readHead = readerOn(load() as HttpCommon);
    return passesTest(readHead) ? readHead : undefined;
  } catch {
    return undefined;
  }
}

/** One parser serves all connections, because each head is read in one call. */
function readerOn({ HTTPParser, methods }: HttpCommon): ReadHead {
  const parser = new HTTPParser();
  const resource = {};
  let parsed: { method: string; url: string; rawHeaders: string[] } | undefined;
  // The parser hands more than 31 headers over in parts, and then leaves them out of the head.
  parser[HTTPParser.kOnHeaders] = () => undefined;
  const onHead: OnHead = (
    major,
    minor,
    rawHeaders,
    number,
    url,
    _status,
    _message,
    _isUpgrade,
    keepsAlive,
  ) => {
    const method = methods[number] ?? "";
    const isPlain = major === 1 && minor === 1 && keepsAlive && METHODS.has(method);
    if (isPlain && rawHeaders !== undefined && url?.startsWith("/") === true)
      parsed = { method, url, rawHeaders };
    return STOP_AFTER_HEAD;
  };
  parser[HTTPParser.kOnHeadersComplete] = onHead;
  return (bytes) => {
    parser.initialize(HTTPParser.REQUEST, resource, HEAD_BYTES_MAX, STRICT);
    const headBytes = parser.execute(bytes);
    const head = parsed;
    parsed = undefined;
    if (head === undefined || typeof headBytes !== "number") return undefined;
    const plain = plainHead(head.method, head.url, head.rawHeaders, headBytes);
    const isOdd = plain?.bodyBytes === "chunked" && !CHUNKED.test(bytes.toString("latin1", 0, headBytes));
    return isOdd ? undefined : plain;
  };
}

function plainHead(
  method: string,
  url: string,
  rawHeaders: string[],
  headBytes: number,
): PlainHead | undefined {
  const headers = new Map<string, string>();
  for (let at = 0; at + 1 < rawHeaders.length; at += 2)
    headers.set((rawHeaders[at] ?? "").toLowerCase(), rawHeaders[at + 1] ?? "");
  if (2 * headers.size !== rawHeaders.length || !headers.has("host")) return undefined;
  // Java's HttpClient offers h2c with every request, and Node's server ignores that offer too.
  if (headers.has("expect") || (headers.get("upgrade") ?? "h2c") !== "h2c") return undefined;
  const encoding = headers.get("transfer-encoding");
  if (encoding !== undefined) {
    const isChunked = encoding === "chunked" && !headers.has("content-length");
    return isChunked ? { method, url, rawHeaders, headers, headBytes, bodyBytes: "chunked" } : undefined;
  }
  const length = headers.get("content-length") ?? "0";
  const bodyBytes = Number(length);
  if (!/^\d{1,5}$/.test(length) || bodyBytes > PLAIN_BODY_BYTES_MAX) return undefined;
  return { method, url, rawHeaders, headers, headBytes, bodyBytes };
}

function passesTest(readHead: ReadHead): boolean {
  const start = "PATCH /a?b HTTP/1.1\r\nHost: c\r\nContent-Length: 2\r\n";
  const read = (rest: string) => readHead(Buffer.from(start + rest));
  const refused = ["", "Transfer-Encoding: chunked\r\n\r\n", "Connection: close\r\n\r\n", "A : b\r\n\r\n"];
  if (refused.some((rest) => read(rest) !== undefined)) return false;
  const head = read("\r\n{}GET");
  return (
    `${head?.method} ${head?.url} ${head?.headers.get("host")} ${head?.bodyBytes}` === "PATCH /a?b c 2" &&
    head?.headBytes === start.length + 2
  );
}
