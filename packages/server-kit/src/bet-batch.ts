// How the entry point hands the bets of one turn to a game node: one request for all, and one line of JSON for each
// answer. The lines come as the bets are decided, so a slow bet delays no other.

export const BET_BATCH = {
  path: "/internal/bets",
  /** A node that takes batches has this header on its answer to `/readyz`. */
  header: "quorumbook-bet-batches",
  betsMax: 128,
  /** The entry point sends longer bets by themselves. */
  betLengthMax: 4_096,
  /** JSON writes a character in six bytes at most. */
  bytesMax: 4 << 20,
} as const;

/** The headers of `POST /api/bets` that a batch carries, in their order. */
export const BATCHED_HEADERS: readonly string[] = [
  "content-type",
  "authorization",
  "idempotency-key",
  "book-id",
  "book-min-index",
  "x-request-id",
];

/** The body as Latin-1, so that every byte arrives as it was sent. Then the values of the headers. */
export type BatchedBet = readonly [body: string, ...headers: (string | null)[]];

/**
 * `place` is that of the bet in its batch, and `headers` has names and values in turn. A place alone says that the node
 * has done nothing, and needs the bet as a request of its own.
 */
export type BatchedAnswer =
  readonly [place: number] | readonly [place: number, status: number, headers: string[], body: string];
