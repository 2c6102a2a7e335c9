// Distinguishes the messages of a newer program from malformed bytes.

/** A message of an unknown type. It is ignored; the sender must not rely on older nodes understanding it. */
export class UnknownMessageError extends TypeError {
  override readonly name = "UnknownMessageError";
}
