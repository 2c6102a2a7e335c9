// Reads the body of a request in the plain form. Like the head, a chunked body is accepted in one strict form only, without
// extensions or trailers. Everything else is left to Node's server, so the two can never disagree on where a request ends.
import { PLAIN_BODY_BYTES_MAX, type PlainHead } from "./read-head.ts";

const CHUNK_SIZE = /([\da-f]{1,4})\r\n/iy;
const UNFINISHED_SIZE = /^(?:[\da-f]{1,4}\r?)?$/i;
/** An unfinished body is read again with each packet, so that work needs a bound. */
const CHUNKS_MAX = 16;
const LINE_END = "\r\n";

type PlainBody = Buffer | "unfinished" | "not plain";

/** @param request all bytes since the start of the head. Bytes after the body's end make it "not plain" */
export function readBody({ headBytes, bodyBytes }: PlainHead, request: Buffer): PlainBody {
  const body = request.subarray(headBytes);
  if (bodyBytes === "chunked")
    return body.length > PLAIN_BODY_BYTES_MAX ? "not plain" : readChunks(body.toString("latin1"));
  if (body.length === bodyBytes) return body;
  return body.length < bodyBytes ? "unfinished" : "not plain";
}

function readChunks(text: string): PlainBody {
  let body = "";
  for (let at = 0, chunks = 0; chunks < CHUNKS_MAX; chunks += 1) {
    CHUNK_SIZE.lastIndex = at;
    const size = CHUNK_SIZE.exec(text)?.[1];
    if (size === undefined) return UNFINISHED_SIZE.test(text.slice(at)) ? "unfinished" : "not plain";
    const start = CHUNK_SIZE.lastIndex;
    const end = start + Number.parseInt(size, 16);
    at = end + LINE_END.length;
    if (!LINE_END.startsWith(text.slice(end, at))) return "not plain";
    if (at > text.length) return "unfinished";
    if (end === start) return at === text.length ? Buffer.from(body, "latin1") : "not plain";
    body += text.slice(start, end);
  }
  return "not plain";
}
