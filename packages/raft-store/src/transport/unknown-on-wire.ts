// Distinguishes the messages of a newer program from malformed bytes.

/** A message of a type that this program does not know: to be ignored, as the sender cannot rely on it yet. */
export class UnknownMessageError extends TypeError {
  override readonly name = "UnknownMessageError";
}
