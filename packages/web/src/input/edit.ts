// What a form sends when it is saved: the fields that the person has changed, each with the value that they saw.
import type { Problem } from "@quorumbook/client";
import { changedPaths, type Seen, valueAt } from "@quorumbook/server-kit/text";

export type Edit<Fields> = Partial<Fields> & { readonly ifUnchanged: Seen };

/**
 * A group such as `risk` goes whole, because its route takes no less. The server reads only its named fields.
 *
 * @param before what the untouched form would have sent
 * @param seenAt the stored value that the person saw, which a field may show rounded
 * @returns null if nothing was changed
 */
export function editOf<Fields extends object>(
  before: object,
  after: Fields,
  seenAt: (path: string) => unknown,
): Edit<Fields> | null {
  const paths = changedPaths(before, after);
  if (paths.length === 0) return null;
  const names = new Set(paths.map((path) => path.split(".")[0]));
  return {
    ...(Object.fromEntries(Object.entries(after).filter(([name]) => names.has(name))) as Partial<Fields>),
    ifUnchanged: Object.fromEntries(paths.map((path) => [path, seenAt(path) ?? null])),
  };
}

/** The values that a colleague has saved meanwhile, by path. It is empty for any other refusal. */
export function savedMeanwhile({ code, facts }: Problem): Seen {
  const fields = code === "changed_meanwhile" ? (facts["fields"] as { path: string; now: unknown }[]) : [];
  return Object.fromEntries(fields.map(({ path, now }) => [path, now]));
}

/** Once the person has been shown a colleague's value, that is the one that they have seen. */
export function seenIn(shown: object, told: Seen): (path: string) => unknown {
  return (path) => (Object.hasOwn(told, path) ? told[path] : valueAt(shown, path));
}
