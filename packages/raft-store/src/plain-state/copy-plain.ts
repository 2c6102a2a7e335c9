import { kindOf } from "./kind-of.ts";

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
    if (copy instanceof Map)
      for (const [key, item] of part as Map<unknown, unknown>) copy.set(copyOf(key), copyOf(item));
    else if (copy instanceof Set) for (const item of part as Set<unknown>) copy.add(copyOf(item));
    else if (!ArrayBuffer.isView(copy)) {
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
  switch (kindOf(value)) {
    case "object":
      return {};
    case "dictionary":
      return Object.create(null) as object;
    case "array":
      return [];
    case "map":
      return new Map();
    case "set":
      return new Set();
    case "date":
      return new Date(value as Date);
    case "bytes":
      return new Uint8Array(value as Uint8Array);
    case "buffer":
      return Buffer.from(value as Buffer);
    case undefined:
    default:
      return undefined;
  }
}
