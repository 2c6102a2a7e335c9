// A form that is saved names the fields that its author has changed, each with the value that the author saw. The page and
// both servers compare them here. A path such as `risk.dayMax` names a field in a group.

/** The values that somebody saw, by path. Null stands for a field that was not set. */
export type Seen = Readonly<Record<string, unknown>>;

export function valueAt(fields: unknown, path: string): unknown {
  let value = fields;
  for (const name of path.split("."))
    value = isGroup(value) && Object.hasOwn(value, name) ? value[name] : undefined;
  return value;
}

/** A field that is not set equals one that is null or off. The order of a group's fields does not count. */
export function isSameValue(one: unknown, other: unknown): boolean {
  if (isGroup(one) && isGroup(other)) return changedPaths(one, other).length === 0;
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isSameValue(item, other[at]));
  return (one ?? false) === (other ?? false);
}

export function changedPaths(before: object, after: object): string[] {
  return Object.keys({ ...before, ...after }).flatMap((name) => {
    const [old, now] = [before, after].map((fields) => (fields as Seen)[name]);
    if (isGroup(old) && isGroup(now)) return changedPaths(old, now).map((path) => `${name}.${path}`);
    return isSameValue(old, now) ? [] : [name];
  });
}

/** The fields that somebody else has changed meanwhile. Two people who want the same value have no conflict. */
export function changedMeanwhile(seen: Seen, current: object, wanted: object) {
  return Object.entries(seen).flatMap(([path, value]) => {
    const now = valueAt(current, path) ?? null;
    return isSameValue(now, value) || isSameValue(now, valueAt(wanted, path)) ? [] : [{ path, now }];
  });
}

/** Returns a copy. A value that is undefined removes the field. */
export function withValue<Fields extends object>(fields: Fields, path: string, value: unknown): Fields {
  const [name = "", ...inner] = path.split(".");
  const { [name]: old, ...others } = fields as Seen;
  const next = inner.length === 0 ? value : withValue(isGroup(old) ? old : {}, inner.join("."), value);
  return (next === undefined ? others : { ...fields, [name]: next }) as Fields;
}

export function isGroup(value: unknown): value is Seen {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
