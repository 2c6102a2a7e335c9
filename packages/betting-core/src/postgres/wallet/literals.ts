// Values and names inside SQL. A message with several statements saves round trips, but cannot have parameters.

/** This form means the same under every `standard_conforming_strings`. */
export function literal(text: string): string {
  return `E'${storable(text).replace(/['\\]/g, "$&$&")}'`;
}

export function identifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

export function jsonLiteral(value: unknown): string {
  const json = JSON.stringify(value);
  // JSON escapes exactly those characters that PostgreSQL cannot store, and a few harmless ones.
  return literal(
    json.includes("\\u")
      ? JSON.stringify(value, (_name, each: unknown) => (typeof each === "string" ? storable(each) : each))
      : json,
  );
}

function storable(text: string): string {
  return text.replace(/[\0\p{Cs}]/gu, "\ufffd");
}
