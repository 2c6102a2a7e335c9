// Recognises plain data, including that of another realm: under Jest or `node:vm`, each built-in class exists twice.

export type Kind = "object" | "dictionary" | "array" | "map" | "set" | "date" | "bytes" | "buffer";

const BUILT_INS = [
  [Object, "object"],
  [Array, "array"],
  [Map, "map"],
  [Set, "set"],
  [Date, "date"],
  [Uint8Array, "bytes"],
] as const;

const BY_PROTOTYPE = new Map<unknown, Kind>([
  ...BUILT_INS.map(([{ prototype }, kind]) => [prototype, kind] as const),
  [null, "dictionary"],
  [Buffer.prototype, "buffer"],
]);

/** A built-in's source text is the same in every realm, and no user-defined class can have it. */
const BY_SOURCE = new Map<string, Kind>(BUILT_INS.map(([type, kind]) => [sourceOf(type), kind]));

/** @returns undefined for an instance of any other class */
export function kindOf(value: object): Kind | undefined {
  const prototype = Object.getPrototypeOf(value) as object;
  const kind = BY_PROTOTYPE.get(prototype);
  if (kind !== undefined) return kind;
  const type: unknown = prototype.constructor;
  return typeof type === "function" && type.prototype === prototype
    ? BY_SOURCE.get(sourceOf(type))
    : undefined;
}

function sourceOf(type: object): string {
  return Function.prototype.toString.call(type);
}
