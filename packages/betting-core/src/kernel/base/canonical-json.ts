/** Writes JSON with sorted fields, because their order in memory depends on which program made the record. */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(value, (_name, field: unknown) =>
    typeof field === "object" && field !== null && !Array.isArray(field)
      ? Object.fromEntries(Object.entries(field).sort(([one], [other]) => (one < other ? -1 : 1)))
      : field,
  );
}

/** A copy whose fields have a fixed order, for a record that is hashed as JSON. */
export function inOrder<Value>(value: Value): Value {
  return JSON.parse(canonicalJson(value)) as Value;
}
