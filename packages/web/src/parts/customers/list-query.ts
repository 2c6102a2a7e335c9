// The order and the filters of the list of customers, as its address has them.
import { people } from "../../strings/people.ts";

const DAYS_MAX = 3_660;

export type ListQuery = ReturnType<typeof parseListQuery>;

/** Leaves out whatever the server would refuse, so that a mistyped address still shows a list. */
export function parseListQuery(search: string, seesResults = true) {
  const given = new URLSearchParams(search);
  const oneOf = <Key extends string>(name: string, keys: Record<Key, string>) =>
    (Object.keys(keys) as Key[]).find((key) => key === given.get(name));
  const days = (name: string) => {
    const count = Number(given.get(name));
    return Number.isInteger(count) && count >= 1 && count <= DAYS_MAX ? count : undefined;
  };
  const [state, betWithinDays, noBetForDays] = [
    oneOf("state", people.states),
    days("betWithinDays"),
    days("noBetForDays"),
  ];
  const sort = oneOf("sort", people.sorts);
  return {
    sort: sort === undefined || (sort === "result" && !seesResults) ? "opened" : sort,
    order: given.get("order") === "asc" ? ("asc" as const) : ("desc" as const),
    ...(state && { state }),
    ...(betWithinDays && { betWithinDays }),
    ...(!betWithinDays && noBetForDays && { noBetForDays }),
  };
}

/** @param changes an empty text removes that filter */
export function listAddress(query: ListQuery, changes: Readonly<Record<string, string>>): string {
  const pairs = Object.entries({ ...query, ...changes }).map(([name, value]) => [name, String(value)]);
  return `/admin/customers?${new URLSearchParams(pairs.filter(([, value]) => value !== "")).toString()}`;
}
