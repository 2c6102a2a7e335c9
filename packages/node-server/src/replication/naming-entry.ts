/** Adds the index to the message. The error keeps its class and code, by which callers recognise it. */
export function namingEntry(error: unknown, index: number): unknown {
  const words = ` (entry ${index} cannot be applied)`;
  if (error instanceof Error && !error.message.endsWith(words))
    Reflect.set(error, "message", error.message + words);
  return error;
}
