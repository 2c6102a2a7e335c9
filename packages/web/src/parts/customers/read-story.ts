// Joins the lists of a customer into one, newest first.
import type {
  Answer,
  BetListing,
  BetStatus,
  Multiple,
  Page,
  Payment,
  RefusedBet,
  RouteAnswer,
} from "@quorumbook/client";
import { type ReadPage, readPages } from "../../api/read-pages.ts";
import { commands } from "../../page/client.ts";
import { isSiteUser } from "../staff/site-users.ts";

export type Note = RouteAnswer<"GET /api/auth/users/:id/notes">["items"][number];

/** `key` is the end of the path that opens it. */
export type Happening = { readonly at: string; readonly key: string } & (
  | { readonly bet: BetListing }
  | { readonly multiple: Multiple }
  | { readonly payment: Payment }
  | { readonly refused: RefusedBet }
  | { readonly note: Note }
);

export type StoryFilter = "all" | "payments" | Exclude<BetStatus, "cashedOut">;

export const ofBet = (bet: BetListing): Happening => ({ at: bet.placedAt, key: `${bet.id}`, bet });
export const ofMultiple = (multiple: Multiple): Happening => ({
  at: multiple.placedAt,
  key: `M${multiple.id}`,
  multiple,
});
export const ofPayment = (payment: Payment): Happening => ({
  at: payment.requestedAt,
  key: `P${payment.id}`,
  payment,
});

/** Each list gives `most` items or all that it has, so the newest `most` of them all lack none. */
export async function readStory(
  userId: string,
  { filter, to }: { readonly filter: StoryFilter; readonly to: string | undefined },
  most: number,
): Promise<Answer<{ items: Happening[]; hasMore: boolean }>> {
  const status = filter === "all" || filter === "payments" ? undefined : filter;
  const page = (cursor: string | null) => ({ userId, limit: 50, ...(cursor && { cursor }) });
  const own = { params: { id: userId }, query: {} };
  const read = <Item>(
    list: (cursor: string | null) => Promise<Answer<Listed<Item>>>,
    tell: (item: Item, place: number) => Happening,
  ) => readPages(older(list, tell, to), most);
  const lists = await Promise.all([
    ...(filter === "payments"
      ? []
      : [
          read((cursor) => commands.customerBets(userId, { cursor, status, to, limit: 50 }), ofBet),
          read(
            (cursor) =>
              commands.call("GET /api/admin/multiples", {
                query: { ...page(cursor), ...(status && { status }) },
              }),
            ofMultiple,
          ),
        ]),
    ...(status
      ? []
      : [read((cursor) => commands.call("GET /api/admin/payments", { query: page(cursor) }), ofPayment)]),
    ...(filter === "all"
      ? [
          read(
            () => commands.call("GET /api/admin/users/:id/bets/refused", own),
            (refused, place) => ({ at: refused.at, key: `R${place}`, refused }),
          ),
        ]
      : []),
    // Notes are kept with a login, which a site's user does not have.
    ...(filter === "all" && !isSiteUser(userId)
      ? [
          read(
            () => commands.call("GET /api/auth/users/:id/notes", { params: own.params }),
            (note) => ({ at: note.at, key: `N${note.id}`, note }),
          ),
        ]
      : []),
  ]);
  const all: Happening[] = [];
  let hasMore = false;
  for (const list of lists) {
    if (!list.ok) return list;
    all.push(...list.value.items);
    hasMore ||= list.value.nextCursor !== null;
  }
  all.sort((one, other) => Date.parse(other.at) - Date.parse(one.at));
  return { ok: true, index: 0, value: { items: all.slice(0, most), hasMore: hasMore || all.length > most } };
}

type Listed<Item> = Pick<Page<Item>, "items"> & Partial<Page<Item>>;

function older<Item>(
  list: (cursor: string | null) => Promise<Answer<Listed<Item>>>,
  tell: (item: Item, place: number) => Happening,
  to: string | undefined,
): ReadPage<Happening> {
  return async (cursor) => {
    const answer = await list(cursor);
    if (!answer.ok) return answer;
    const items = answer.value.items
      .map(tell)
      .filter(({ at }) => to === undefined || Date.parse(at) < Date.parse(to));
    return { ...answer, value: { items, nextCursor: answer.value.nextCursor ?? null } };
  };
}
