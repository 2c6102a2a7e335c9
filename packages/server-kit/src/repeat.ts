// What happens if a write arrives twice. Each route's contract declares it, and OpenAPI and the manual follow from that.

export type Repeat =
  /** A retry with the same `Idempotency-Key` gets the first outcome. */
  | { readonly is: "replayed" }
  /** The key is not stored, but a second copy does no harm, however late it comes. */
  | { readonly is: "harmless"; readonly because: string }
  /** A second copy can take effect again, so no proxy may send one. */
  | { readonly is: "unsafe"; readonly because: string };

/** One or two sentences for whoever calls the route. */
export function describeRepeat(repeat: Repeat): string {
  if (repeat.is === "replayed") return "A retry with the same `Idempotency-Key` gets the first outcome.";
  return repeat.is === "harmless"
    ? `A retry is safe without an \`Idempotency-Key\`, because ${repeat.because}.`
    : `Send it once, because ${repeat.because}. An \`Idempotency-Key\` has no effect.`;
}
