// The words for a caller's mistakes. Each message names the argument, and says what to give instead.

/** @param wanted continues "… must be" */
export function wrong(name: string, wanted: string, value: unknown): TypeError {
  return new TypeError(mustBe(name, wanted, value));
}

export function mustBe(name: string, wanted: string, value: unknown): string {
  return value === undefined
    ? `${name} is missing. It must be ${wanted}.`
    : `${name} must be ${wanted}, not ${shown(value)}.`;
}

/** Shows a value in a message, and only the start of a long one. */
export function shown(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, 60));
  if (typeof value === "bigint") return `the bigint ${value}`;
  if (typeof value === "function") return "a function";
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof Promise) return "a promise (await it)";
  if (Array.isArray(value))
    return value.length > 4
      ? "a list"
      : `[${value.map((item) => (isNested(item) ? "…" : shown(item))).join(", ")}]`;
  const kind = (value.constructor as { name?: string } | undefined)?.name ?? "Object";
  return kind === "Object"
    ? `{ ${Object.keys(value)
        .slice(0, 5)
        .map((name) => name.slice(0, 60))
        .join(", ")} }`
    : `an object of the class ${kind}`;
}

function isNested(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return isNested(value) && !Array.isArray(value) && !(value instanceof Promise);
}

/** @param fields those that show that the object is the right one */
export function checkObject(value: unknown, name: string, wanted: string, ...fields: string[]): void {
  if (!isRecord(value) || fields.some((field) => value[field] === undefined))
    throw wrong(name, wanted, value);
}

export function checkText(value: unknown, name: string): void {
  if (typeof value !== "string") throw wrong(name, "a string", value);
}

/** For a reader that refuses all else that is no text as a value. */
export function checkTextGiven(value: unknown, name: string): void {
  if (value === undefined || value === null) checkText(value, name);
}

export function checkList(value: unknown, name: string, wanted: string): void {
  if (!Array.isArray(value) && !ArrayBuffer.isView(value)) throw wrong(name, wanted, value);
}

export function checkBytes(value: unknown, name: string): void {
  checkList(value, name, "a Uint8Array or a Buffer");
}

export function checkChunks(chunks: unknown): void {
  const areChunks = isNested(chunks) && (Symbol.asyncIterator in chunks || Symbol.iterator in chunks);
  if (!areChunks || ArrayBuffer.isView(chunks))
    throw wrong("The snapshot", "its chunks, such as book.snapshot().encode() or [bytes]", chunks);
}

/** Returns ` Did you mean …?` if one of the names is close to what was written, and else nothing. */
export function didYouMean(written: string, names: readonly string[]): string {
  const asked = plainName(written.slice(0, 60));
  let best: { name: string; distance: number } | undefined;
  for (const name of names) {
    const known = plainName(name);
    const isPart =
      asked.length >= 3 && (known.startsWith(asked) || known.endsWith(asked) || asked.startsWith(known));
    const distance = Math.min(distanceOf(asked, known), isPart ? 2 : Number.POSITIVE_INFINITY);
    if (distance <= (asked.length > 4 || isPart ? 2 : 1) && distance < (best?.distance ?? 3))
      best = { name, distance };
  }
  return best === undefined ? "" : ` Did you mean ${JSON.stringify(best.name)}?`;
}

function plainName(name: string): string {
  return name.toLowerCase().replaceAll(/[-_ ]/g, "");
}

/** How many letters must be added, removed or replaced. */
function distanceOf(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, length) => length);
  for (let at = 0; at < one.length; at++) {
    const next = [at + 1];
    for (let to = 0; to < other.length; to++)
      next.push(Math.min(next[to]! + 1, row[to + 1]! + 1, row[to]! + (one[at] === other[to] ? 0 : 1)));
    row = next;
  }
  return row[other.length]!;
}
