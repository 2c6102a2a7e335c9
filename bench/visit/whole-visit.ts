// A whole visit, as Chromium sends it on a phone that has the page's files. `test/browser/visit.test.ts` records the
// real page, and fails if it sends anything else.
import type { Matchday } from "../door/matchday.ts";
import type { Login, Visit } from "../door/visit.ts";
import type { SocketConnection } from "../load/socket-connection.ts";

export const BETS_A_VISIT = 2;
/** About this many markets are on a phone's screen, or near it. */
const SHOWN = 14;
const LIMITS = "/api/limits?remaining=true";
const OWN_PARTS = ["/api/balance", "/api/bets?limit=50", "/api/multiples?limit=50", LIMITS];

/** What a page sends on its socket, each with the type of its answer. */
export const ANSWERS = { show: "games", authenticate: "authenticated", ping: "pong" } as const;

export type PageSocket = Pick<SocketConnection, "send" | "next" | "close">;

export interface Visitor {
  readonly visit: Visit;
  readonly openSocket: () => Promise<PageSocket>;
  /** A guest has none. */
  readonly login: Login | undefined;
  /** Decides what a customer bets on. */
  readonly number: number;
  /** The visitor has the page of 0.4.0. */
  readonly readsInParts?: boolean;
}

/** A guest looks at the front page. A customer also resumes their session, and places two singles. */
export async function playVisit(visitor: Visitor, day: Matchday): Promise<void> {
  const { visit, openSocket, login, number, readsInParts = false } = visitor;
  await visit.readFrame();
  const token = login && (await visit.renew(login));
  const from = await (readsInParts ? visit.readFrontPageInParts(day) : visit.readFrontPage(day));
  const socket = await openSocket();
  const say = (type: keyof typeof ANSWERS, fields: object = {}): Promise<void> => {
    socket.send(JSON.stringify({ type, ...fields }));
    return socket.next(`{"type":"${ANSWERS[type]}"`);
  };
  const show = (games: readonly number[]) =>
    say("show", { games, inFull: [], held: games.map((id) => [id, 1]), from });
  try {
    await show([]);
    await say("ping");
    if (token !== undefined) await say("authenticate", { token, from: visit.seenIndex });
    await show(day.games.slice(0, SHOWN));
    if (token === undefined) return;
    if (readsInParts) for (const path of OWN_PARTS) await visit.read(path, token);
    else await visit.readOwn(token);
    // No event tells of new limits or terms, so the slip reads them when it opens.
    await visit.read(LIMITS, token);
    for (let bet = 0; bet < BETS_A_VISIT; bet++)
      await visit.betSingle(token, day, BETS_A_VISIT * number + bet);
  } finally {
    socket.close();
  }
}
