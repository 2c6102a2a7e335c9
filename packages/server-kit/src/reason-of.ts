const LENGTH_MAX = 300;

/** Returns an error's message together with that of its cause, because "fetch failed" alone helps nobody. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error).slice(0, LENGTH_MAX);
  const { message, cause } = error;
  const hasMore = cause instanceof Error && !message.includes(cause.message);
  return (hasMore ? `${message}: ${cause.message}` : message).slice(0, LENGTH_MAX);
}
