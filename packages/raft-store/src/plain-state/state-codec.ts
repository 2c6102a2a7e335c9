// A plain state or command as JSON. A restored replica must behave exactly like the others, so the text keeps what JSON and
// MessagePack lose: an object that stands in two places, -0, and a key such as `__proto__`. Unlike V8's serialiser, it
// gives the same bytes for the same state, which the simulator compares, and depends on no version of Node.

import { type Kind, kindOf } from "./kind-of.ts";

const FORMAT = "raft-store state 1";
/** A new process has the stack to read this many levels. */
const LEVELS_MAX = 500;

/** What JSON lacks is a list that begins with its kind. */
type Written = null | boolean | number | string | Written[];

/** @throws TypeError that names what cannot be saved */
export function encodeState(state: object): string {
  const complaint = (place: string, what: string): string =>
    `state${place} cannot be saved, because it ${what}. Keep only plain data in the state, or implement StateMachine`;
  return encodePlain(FORMAT, state, complaint);
}

export function decodeState(text: string): unknown {
  if (!text.startsWith(`["${FORMAT}",`))
    throw new TypeError("this snapshot was not written by createMachine, or is from a later release");
  return decodePlain(text);
}

/** @throws TypeError with the complaint about a part that is not plain data */
export function encodePlain(
  format: string,
  whole: unknown,
  complaint: (place: string, what: string) => string,
): string {
  const numbers = new Map<object, number>();
  const path: unknown[] = [];

  function refuse(what: string): never {
    const place = path
      .slice(0, 20)
      .map((key) => (typeof key === "string" ? `.${key}` : `[${typeof key === "number" ? key : "…"}]`));
    throw new TypeError(complaint(place.join(""), what));
  }

  function writeAt(key: unknown, value: unknown): Written {
    if (path.push(key) > LEVELS_MAX) refuse(`is nested more than ${LEVELS_MAX} levels deep`);
    const written = write(value);
    path.pop();
    return written;
  }

  function write(value: unknown): Written {
    if (value === null || typeof value === "string" || typeof value === "boolean") return value;
    if (value === undefined) return ["undefined"];
    if (typeof value === "bigint") return ["bigint", String(value)];
    if (Object.is(value, -0)) return ["number", "-0"];
    if (typeof value === "number") return Number.isFinite(value) ? value : ["number", String(value)];
    if (typeof value !== "object") return refuse(`is a ${typeof value}`);
    const number = numbers.get(value);
    if (number !== undefined) return ["same", number];
    numbers.set(value, numbers.size);
    const kind = kindOf(value) ?? refuse(`is an instance of ${value.constructor?.name}`);
    return [kind, ...partsOf(value, kind)];
  }

  function partsOf(value: object, kind: Kind): Written[] {
    if (kind === "bytes" || kind === "buffer") return [Buffer.from(value as Uint8Array).toString("base64")];
    const keys = Reflect.ownKeys(value);
    if (Array.isArray(value)) {
      if (keys.length !== value.length + 1 || keys.at(-1) !== "length")
        refuse("is an array with gaps or named fields");
      return value.map((item, at) => writeAt(at, item));
    }
    if (keys.length > 0 && ["map", "set", "date"].includes(kind))
      refuse(`has the stray field ${String(keys[0])}`);
    if (kind === "date") return [write((value as Date).getTime())];
    if (kind === "set") return Array.from(value as Set<unknown>, (item, at) => writeAt(at, item));
    if (kind === "map")
      return [...(value as Map<unknown, unknown>)].flatMap(([key, item]) => [
        writeAt(key, key),
        writeAt(key, item),
      ]);
    return keys.flatMap((key) => {
      const field = Object.getOwnPropertyDescriptor(value, key);
      if (typeof key === "symbol" || field?.enumerable !== true || !("value" in field))
        return refuse(`has the hidden or computed field ${String(key)}`);
      return [key, writeAt(key, field.value)];
    });
  }

  return JSON.stringify([format, write(whole)]);
}

export function decodePlain(text: string): unknown {
  const objects: unknown[] = [];

  /** An object gets its number before its parts are read, because they may lead back to it. */
  function numbered<Value>(object: Value): Value {
    objects.push(object);
    return object;
  }

  function read(written: Written | undefined): unknown {
    if (!Array.isArray(written)) return written;
    const [kind, ...parts] = written;
    const first = parts[0] as string;
    switch (kind as string) {
      case "undefined":
        return undefined;
      case "bigint":
        return BigInt(first);
      case "number":
        return Number(first);
      case "same":
        return objects[Number(first)];
      case "date":
        return numbered(new Date(read(first) as number));
      case "bytes":
        return numbered(new Uint8Array(Buffer.from(first, "base64")));
      case "buffer":
        return numbered(Buffer.from(first, "base64"));
      case "array": {
        const array = numbered<unknown[]>([]);
        for (const part of parts) array.push(read(part));
        return array;
      }
      case "set": {
        const set = numbered(new Set());
        for (const part of parts) set.add(read(part));
        return set;
      }
      case "map": {
        const map = numbered(new Map());
        for (let at = 0; at < parts.length; at += 2) map.set(read(parts[at]), read(parts[at + 1]));
        return map;
      }
      default: {
        // Without a prototype, `__proto__` is a key like any other.
        const object = numbered(Object.create(null) as Record<string, unknown>);
        for (let at = 0; at < parts.length; at += 2) object[parts[at] as string] = read(parts[at + 1]);
        return kind === "object" ? Object.setPrototypeOf(object, Object.prototype) : object;
      }
    }
  }

  return read((JSON.parse(text) as Written[])[1]);
}
