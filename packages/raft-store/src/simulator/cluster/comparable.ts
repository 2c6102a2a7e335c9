/** Writes a value as a text that is equal for equal values, whatever the order of the keys in objects, maps and sets. */
export function comparable(value: unknown): string {
  return written(value, []);
}

function written(value: unknown, parents: readonly object[]): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value !== "object" || value === null) return String(value);
  if (parents.includes(value)) return "(circular)";
  if (ArrayBuffer.isView(value)) {
    // Many snapshots are text, which stays readable in this way.
    const text = Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString("latin1");
    return `<${text.replaceAll(/[^ -~]|[\\>]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16).padStart(2, "0")}`)}>`;
  }
  const path = [...parents, value];
  const part = (each: unknown): string => written(each, path);
  if (Array.isArray(value)) return `[${value.map(part).join(", ")}]`;
  if (value instanceof Set) return `Set {${[...value].map(part).sort().join(", ")}}`;
  if (value instanceof Map)
    return `Map {${[...value]
      .map((pair) => pair.map(part).join(": "))
      .sort()
      .join(", ")}}`;
  if ("toJSON" in value && typeof value.toJSON === "function") return part(value.toJSON());
  const fields = Object.entries(value).flatMap(([key, each]) =>
    each === undefined ? [] : `${key}: ${part(each)}`,
  );
  return `${value instanceof Error ? `${String(value)} ` : ""}{${fields.sort().join(", ")}}`;
}
