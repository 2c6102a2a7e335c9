// Gives the signed-in member an outbox with the browser's storage and network. It goes on sending on every page.
import { computed, effect, signal, untracked } from "@preact/signals";
import { type Fixture, newKey } from "@quorumbook/client";
import { withLock } from "../../api/lock.ts";
import { browserStorage, commands, http, session, untilConnected } from "../../page/client.ts";
import { type Change, PickOutbox, type Tap } from "../../stores/pick-outbox.ts";

const STORED_AS = "quorumbook.taps";
const SEND_AGAIN_MS = 3_000;

const userId = computed(() => session.user.value?.id);

export const outbox = computed(() => {
  const owner = userId.value;
  return new PickOutbox({
    // In a restored book the same ids may mean other matches.
    storage: browserStorage.list<Tap>(`${STORED_AS}.${http.history.bookId}.${owner}`),
    send,
    exclusively: (work) => withLock(STORED_AS, work),
    pause: () => untilConnected(SEND_AGAIN_MS),
    isSignedIn: () => owner !== undefined && userId.peek() === owner,
  });
});

/** Counts what other tabs have done to the outbox. */
export const tapsElsewhere = signal(0);

addEventListener("storage", ({ key }) => key?.startsWith(STORED_AS) && tapsElsewhere.value++);
effect(() => {
  const [own] = [outbox.value, tapsElsewhere.value];
  untracked(() => void own.resume());
});

export function save({ id, name }: Fixture, change: Change): void {
  void outbox.peek().add({ ...change, key: newKey(), fixtureId: id, match: name });
}

function send(tap: Tap) {
  const params = { id: tap.fixtureId };
  return "pick" in tap
    ? commands.call("POST /api/fixtures/:id/pick", { params, body: tap.pick }, tap.key)
    : commands.call("POST /api/fixtures/:id/joker", { params, body: { joker: tap.joker } }, tap.key);
}
