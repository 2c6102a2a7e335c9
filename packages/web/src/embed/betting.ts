// The user of a page's tags, and their writes. Only a tag with a token function loads this.
import { computed, type ReadonlySignal, signal, untracked } from "@preact/signals";
import { Commands, HttpClient, newKey, SuppliedToken, type TokenSupplier } from "@quorumbook/client";
import { SafeStorage } from "../api/storage.ts";
import { askBook } from "../writes/ask-book.ts";
import { WriteLog } from "../writes/write-log.ts";
import { isDecided, type Write } from "../writes/write.ts";
import { Writes } from "../writes/writes.ts";
import {
  BOOK_URL,
  connections,
  guest,
  guestPorts,
  history,
  listeners,
  stream,
  user,
  wait,
} from "./connection.ts";
import type { View } from "./show-question.ts";
import { type Bettor, showSlip } from "./show-slip.ts";

export interface Betting {
  readonly userId: ReadonlySignal<string | null>;
  /** @returns what ends it */
  showSlip(place: HTMLElement, view: View): () => void;
}

const LOOK_UP_MS = 3_000;
const STORED_AS = `quorumbook.writes ${BOOK_URL}`;

const userId = signal<string | null>(null);
const coins = signal("");
/** Grows whenever the user's coins or bets may have changed. */
const changes = signal(0);
const changed = (): void => void (changes.value = changes.peek() + 1);
let supplier: TokenSupplier | undefined;

/** A renewal can bring the token of another user. The request that asked for it then goes without one. */
async function ownToken(): Promise<string | null> {
  const before = userId.peek();
  const token = (await user.token?.token()) ?? null;
  userId.value = user.token?.userId ?? null;
  return userId.peek() === before ? token : null;
}

const http = new HttpClient({
  ...guestPorts,
  token: ownToken,
  renew: async (refused) => (await user.token?.renew(refused)) === true,
});
const commands = new Commands(http, newKey);
const writes = new Writes(new WriteLog(new SafeStorage(() => localStorage).list<Write>(STORED_AS)), {
  userId: () => userId.peek(),
  bookId: () => http.history.bookId,
  attempt: (request) => http.request(request.method, request.path, request),
  giveUp: (write) => askBook(commands, write, Date.now()),
  checkBasis: async () => null,
  wait,
  newKey,
  now: Date.now,
  random: Math.random,
});
const bettor: Bettor = { userId, coins, changes, commands, writes };
const betting: Betting = {
  userId,
  showSlip: (place, view) => untracked(() => showSlip(place, view, bettor)),
};

export function bettingWith(supply: TokenSupplier | undefined): Betting {
  // Several tags of one page give the same function.
  if (supply !== supplier || supply === undefined || userId.peek() !== null)
    user.token = supply && new SuppliedToken(supply);
  supplier = supply;
  void ownToken();
  return betting;
}

listeners.add(({ type }) => {
  if (!/^(?:balanceChanged|bet[A-Z]|personalSnapshot)/.test(type)) return;
  // The next read must not come from a node that is behind this message.
  http.sawIndex(history.seenIndex);
  changed();
});
addEventListener("storage", ({ key }) => key === STORED_AS && writes.log.refresh());
writes.ended.subscribe(changed);
// Another tab has a bet of the same kind under way, which this one shows instead.
writes.questions.subscribe((questions) => questions.forEach(({ answer }) => answer(false)));
userId.subscribe((id) => stream.switchUser(id));
computed(() => `${connections.value} ${userId.value}`).subscribe(() => {
  if (userId.peek() === null) return;
  changed();
  // A write is sent again only into the book that it was meant for, and a response says which book this is.
  void commands.call("GET /api/balance", { query: {} }).then(() => writes.resume());
  void guest
    .call("GET /api/rules", { query: {} })
    .then((rules) => rules.ok && (coins.value = rules.value.site?.coins ?? ""));
});
setInterval(() => {
  // A token function that has failed is asked again.
  if (user.token?.failure !== undefined) void ownToken();
  if (writes.log.all.peek().some((write) => !isDecided(write))) void writes.lookUp();
}, LOOK_UP_MS);
