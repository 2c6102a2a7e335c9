// A field that a new release adds to `initial` is missing on every node that restores an older snapshot.

/** Enough to recognise the mistake, in a state that uses its keys as a dictionary. */
const KEYS_SHOWN_MAX = 5;

/** Matches the note, which differs between nodes that have the same failure. */
export const MISSING_KEYS_NOTE: RegExp = / \(the state lacks .* \?\?= …\)/s;

/** Adds a note to the message. The error keeps its class and code, by which callers recognise it. */
export function namingMissingKeys(error: unknown, keys: readonly string[]): unknown {
  if (keys.length === 0 || !(error instanceof Error) || MISSING_KEYS_NOTE.test(error.message)) return error;
  const { message, stack } = error;
  const names = keys.slice(0, KEYS_SHOWN_MAX).map((key) => JSON.stringify(key));
  const noted = `${message} (the state lacks ${names.join(", ")}, which initial has. A snapshot replaces all of initial, so add a new field inside apply: state.${keys[0]} ??= …)`;
  Reflect.set(error, "message", noted);
  // The console prints the stack, which has its own copy of the message.
  Reflect.set(
    error,
    "stack",
    stack?.replace(message, () => noted),
  );
  return error;
}
