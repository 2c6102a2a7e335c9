// What a person has said about the layouts of their banks. Their terminal or browser stores it, and the book does not.
import type { RouteAnswer, RouteRequest } from "@quorumbook/client";

/** A request takes at most so many kinds of row. */
const [LAYOUTS_MAX, KINDS_MAX] = [20, 200];

/** The answers about one layout of a bank's statement. */
export interface KnownLayout
  extends Pick<RouteRequest<"POST /api/admin/payments/reconcile">["body"], "meanings"> {
  readonly key: string;
  /** For each kind of row, whether it is booked money that came in. */
  readonly kinds: Readonly<Record<string, boolean>>;
}

/** Identifies the layout of a previewed file. */
export function layoutKey({ file }: RouteAnswer<"POST /api/admin/payments/reconcile">): string {
  return JSON.stringify(file?.columns.map(({ name }) => name) ?? []);
}

/** The request's field `incoming` for these answers. */
export function incomingOf(kinds: KnownLayout["kinds"]): string[] {
  return Object.keys(kinds)
    .filter((id) => kinds[id] === true)
    .slice(-KINDS_MAX);
}

/** Replaces the answers about a layout. A layout without answers is forgotten. */
export function withLayout(known: readonly KnownLayout[], layout: KnownLayout): KnownLayout[] {
  const kinds = Object.entries(layout.kinds).slice(-KINDS_MAX);
  const own = kinds.length === 0 ? [] : [{ ...layout, kinds: Object.fromEntries(kinds) }];
  return [...own, ...known.filter(({ key }) => key !== layout.key)].slice(0, LAYOUTS_MAX);
}
