// Reads the bets and picks that the page of 1.1.0 or earlier has left undecided in this browser. None is sent unasked.
import { pickText, requestOf, type Tap } from "../../club/taps.ts";
import { browserStorage, http, tabStorage, writes } from "../../page/client.ts";
import type { Write } from "../../writes/write.ts";

interface Order {
  readonly key: string;
  readonly userId: string;
  readonly sentAt: number;
  readonly bet: object;
}

type StoredTap = Tap & { readonly key: string; readonly match: string; readonly refusal?: Write["problem"] };

export function adoptEarlierWrites(userId: string): void {
  const { bookId } = http.history;
  const terms = {
    method: "POST",
    userId,
    bookId,
    until: 0,
    canRepeat: true,
    canLookUp: true,
    state: "unknown",
  } as const;
  for (const [name, path] of [
    ["quorumbook.orders", "/api/bets"],
    ["quorumbook.multiples", "/api/multiples"],
  ] as const) {
    for (const { bet, ...order } of tabStorage.list<Order>(name).load())
      writes.log.add({ ...terms, ...order, path, subject: path, body: bet });
    tabStorage.setItem(name, null);
  }
  const name = `quorumbook.taps.${bookId}.${userId}`;
  for (const tap of browserStorage.list<StoredTap>(name).load()) {
    // Nobody knows what its member saw, so it replaces no pick or joker.
    const basis = [pickText(null), ""];
    const refused = tap.refusal && ({ state: "refused", problem: tap.refusal } as const);
    writes.log.add({
      ...terms,
      ...requestOf(tap),
      key: tap.key,
      name: tap.match,
      sentAt: Date.now() - 5_000,
      basis,
      ...refused,
    });
  }
  browserStorage.setItem(name, null);
}
