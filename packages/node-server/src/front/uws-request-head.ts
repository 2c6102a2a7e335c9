// The request line and headers on uWebSockets.js, read as Node's server reads them.
import { HEADER_BYTES_MAX } from "../http/request-limits.ts";
import type { UwsRequest } from "../uws/uws-module.ts";

/** A repeat of one of these headers is ignored, as Node's own server does. Repeats of others are joined by commas. */
const FIRST_COUNTS = new Set([
  "authorization",
  "content-type",
  "from",
  "host",
  "if-modified-since",
  "if-unmodified-since",
  "max-forwards",
  "proxy-authorization",
  "referer",
  "user-agent",
]);

export class UwsRequestHead {
  readonly method: string;
  /** The URL includes the query. */
  readonly url: string;
  /** This says what is wrong with the head itself. */
  readonly fault: "too_large" | "two_lengths" | undefined;
  /** Lower-case names and their values alternate here. An object is built only on demand. */
  readonly #lines: string[] = [];

  /** Call this before the handler returns, because the library's request is invalid after that. */
  constructor(request: UwsRequest) {
    const lines = this.#lines;
    let bytes = 0;
    let lengths = 0;
    request.forEach((name, value) => {
      bytes += name.length + value.length + 4;
      if (name === "content-length") lengths += 1;
      lines.push(name, value);
    });
    const query = request.getQuery();
    this.method = request.getCaseSensitiveMethod();
    this.url = query === undefined || query === "" ? request.getUrl() : `${request.getUrl()}?${query}`;
    this.fault = bytes > HEADER_BYTES_MAX ? "too_large" : lengths > 1 ? "two_lengths" : undefined;
  }

  header(name: string): string | undefined {
    const lines = this.#lines;
    let found: string | undefined;
    for (let at = 0; at < lines.length; at += 2) {
      if (lines[at] !== name) continue;
      const value = lines[at + 1] ?? "";
      if (found === undefined) found = value;
      else if (!FIRST_COUNTS.has(name)) found = `${found}, ${value}`;
    }
    return found;
  }

  /** Returns all headers. The library reads a hundred at most. */
  headers(): Readonly<Record<string, string>> {
    const lines = this.#lines;
    const headers: Record<string, string> = {};
    for (let at = 0; at < lines.length; at += 2) {
      const name = lines[at] ?? "";
      headers[name] ??= this.header(name) ?? "";
    }
    return headers;
  }
}
