/** Copies all that a plain state could hold, however deep. Anything else, such as an instance of a class, stays as it is. */
export function copyPlain<Value>(value: Value): Value {
  const copies = new Map<object, object>();
  const copyOf = (part: unknown): unknown => {
    if (typeof part !== "object" || part === null) return part;
    const copy = copies.get(part) ?? shellOf(part);
    if (copy !== undefined) copies.set(part, copy);
    return copy ?? part;
  };
  const whole = copyOf(value) as Value;
  // A map's loop also visits the entries that it adds.
  for (const [part, copy] of copies) {
    if (part instanceof Map)
      for (const [key, item] of part) (copy as Map<unknown, unknown>).set(copyOf(key), copyOf(item));
    else if (part instanceof Set) for (const item of part) (copy as Set<unknown>).add(copyOf(item));
    else if (!(part instanceof Uint8Array)) {
      for (const key of Reflect.ownKeys(part)) {
        const field = Object.getOwnPropertyDescriptor(part, key)!;
        Object.defineProperty(copy, key, "value" in field ? { ...field, value: copyOf(field.value) } : field);
      }
    }
  }
  return whole;
}

/** A copy that still lacks its parts. */
function shellOf(value: object): object | undefined {
  switch (Object.getPrototypeOf(value)) {
    case Object.prototype:
      return {};
    case null:
      return Object.create(null) as object;
    case Array.prototype:
      return [];
    case Map.prototype:
      return new Map();
    case Set.prototype:
      return new Set();
    case Date.prototype:
      return new Date(value as Date);
    case Uint8Array.prototype:
      return new Uint8Array(value as Uint8Array);
    case Buffer.prototype:
      return Buffer.from(value as Buffer);
    default:
      return undefined;
  }
}
