// Says which address did not answer, and why. Node's `fetch` says only "fetch failed", and keeps the reason in `cause`.

/** With these errors no connection was made. */
const NO_CONNECTION: Readonly<Record<string, string>> = {
  ECONNREFUSED: "Nothing listens there. Start Quorumbook, or correct the url.",
  ENOTFOUND: "The name of the host is unknown. Correct the url.",
  EAI_AGAIN: "The name of the host could not be looked up. Check the url and the network.",
  ERR_SSL_WRONG_VERSION_NUMBER: "It answers without TLS. Write http:// in the url, or correct the port.",
  "unknown scheme": "Requests need http:// or https:// in the url. The stream takes that url too.",
  "bad port": "fetch does not connect to that port. Correct the url.",
};

export class NoAnswer extends Error {
  /** Whether the request has certainly not left. */
  readonly isUnsent: boolean;

  constructor(address: URL, timeoutMs: number | undefined, cause: unknown) {
    const { code, message, name } = rootOf(cause);
    const advice = NO_CONNECTION[typeof code === "string" ? code : message];
    const reason =
      name === "TimeoutError" && timeoutMs !== undefined
        ? ` within ${timeoutMs} ms (timeoutMs).`
        : advice === undefined
          ? `: ${message.trim()}`
          : `. ${advice}`;
    super(`${address.origin}${address.pathname} did not answer${reason}`, { cause });
    this.isUnsent = advice !== undefined;
  }
}

function rootOf(error: unknown): Error & { readonly code?: unknown } {
  if (!(error instanceof Error)) return new Error(String(error));
  // A name with several addresses has an error for each.
  const inner: unknown = error instanceof AggregateError ? error.errors[0] : error.cause;
  return inner instanceof Error ? rootOf(inner) : error;
}
