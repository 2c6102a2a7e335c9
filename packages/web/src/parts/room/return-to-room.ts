// A guest has no password. So the phone of one who was removed asks by itself whether the host has let them back in.
import { browserStorage, http, session, wait } from "../../page/client.ts";

const ASK_EVERY_MS = 3_000;
/** Five minutes. After that, a reload asks again. */
const ASKS_MAX = 100;

const stored = browserStorage.list<{ bookId: string | undefined; username: string }>("quorumbook.room-guest");

export function rememberGuest(): void {
  stored.save([{ bookId: http.history.bookId, username: session.user.peek()?.username ?? "" }]);
}

/** The login name of this phone's last guest in this room, unless they have signed out by themselves. */
export function earlierGuest(): string | undefined {
  if (hasLeft()) return undefined;
  return stored.load().find(({ bookId }) => bookId === http.history.bookId)?.username;
}

/** @returns a function that ends the asking */
export function askToReturn(onRefused: () => void): () => void {
  let left = ASKS_MAX;
  const ask = async (): Promise<void> => {
    const [guest] = stored.load();
    if (!guest) return;
    for (; left > 0; left--) {
      const isWanted = !hasLeft() && !document.hidden && guest.bookId === http.history.bookId;
      const refusal = isWanted ? await session.enterRoom("return", { username: guest.username }) : undefined;
      if (refusal === null) return;
      if (refusal?.code === "invalid_credentials") onRefused();
      await wait(ASK_EVERY_MS);
    }
  };
  void ask();
  return () => (left = 0);
}

function hasLeft(): boolean {
  return (session.departure.peek()?.how ?? "ended") !== "ended";
}
