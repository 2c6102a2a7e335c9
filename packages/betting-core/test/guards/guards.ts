// Every guard between a customer and their stake. Each is set just at its edge, and just beyond it.

import { type Command, gameId, unixMillis } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { answerOf, command, type Desk, KICK_OFF, NO_LIMITS, reason } from "../contract/desk.ts";
import { ALICE, DAY } from "../fixtures.ts";
import { payAll } from "../multiples/multiples-desk.ts";
import { type Attempt, COST, DELAY_MS, deskFor, kickOff, type Way } from "./ways.ts";

/** A guard's hooks get 1 if it is to bite, and 0 if it is to miss by the least that is possible. */
type Bite = 0 | 1;

export interface Guard {
  /** Runs before the customer looks at the prices. */
  readonly before?: (desk: Desk, bite: Bite, way: Way) => void;
  /** Runs after the customer has looked. It may change what the node sends. */
  readonly onTheWay?: (desk: Desk, bite: Bite, attempt: Attempt) => Command | void;
  /** Runs while the request waits. */
  readonly meanwhile?: (desk: Desk, bite: Bite, attempt: Attempt) => void;
}

export const GUARDS = {
  exclusion: {
    before(desk, bite) {
      desk.accept("setLimits", {
        actor: "alice",
        limits: { ...NO_LIMITS, excludedUntil: desk.now + 1 + bite },
      });
      desk.now += 1;
    },
  },
  breakOfOtherAccount: {
    before(desk, bite) {
      link(desk);
      desk.accept("setLimits", {
        actor: "twin",
        limits: { ...NO_LIMITS, excludedUntil: desk.now + 1 + bite },
      });
      desk.now += 1;
    },
  },
  breakByStaff: { before: (desk, bite) => breakBy(desk, "staff", bite) },
  breakByRegister: { before: (desk, bite) => breakBy(desk, "register", bite) },
  /** No match of the desk would outlast a long break, so the test writes one whose time is over. */
  breakWaitsForReturn: {
    before(desk, bite) {
      const until = unixMillis(desk.now);
      const { accounts, breaks } = stateOf.get(desk.book)!;
      desk.apply(command("openAccount", { actor: "alice" }));
      breaks.put(accounts.find(ALICE), [{ by: "own", until, waitsForReturn: true }]);
      if (!bite) desk.accept("confirmChoice", { actor: "alice", what: "return" });
    },
  },
  stakeLimitOfPerson: { before: (desk, bite) => sharedLimit(desk, "stake", bite) },
  lossLimitOfPerson: { before: (desk, bite) => sharedLimit(desk, "loss", bite) },
  verification: {
    before(desk, bite) {
      desk.accept("openAccount", { actor: "alice" });
      desk.accept("setTerms", { userId: "alice", verified: bite === 0, reason });
      desk.accept("setRules", { verifiedOnly: true, reason });
    },
  },
  stakeLimit: { before: (desk, bite) => limit(desk, "stake", COST - bite) },
  lossLimit: { before: (desk, bite) => limit(desk, "loss", COST - bite) },
  terms: {
    before(desk, bite) {
      desk.accept("openAccount", { actor: "alice" });
      desk.accept("setTerms", { userId: "alice", stakeMax: COST - bite, reason });
    },
  },
  balance: {
    before: (desk, bite) =>
      void desk.accept("withdraw", { actor: "alice", amount: allBut(desk, COST - bite) }),
  },
  moneyHeldByWithdrawal: {
    before(desk, bite) {
      const amount = allBut(desk, COST - bite);
      desk.accept("setRules", { payments: "cashier", reason });
      desk.accept("requestPayment", { actor: "alice", kind: "withdrawal", amount });
    },
  },
  moneyHeldByWaitingBet: {
    before(desk, bite) {
      desk.accept("withdraw", { actor: "alice", amount: allBut(desk, COST + 500 - bite) });
      const markets = [{ type: "bothScore", pricing: { odds: [19_000, 19_000], margin: 100_000 } }];
      const live = { startsAt: desk.now, inPlay: true, delayMs: 10 * DELAY_MS, markets };
      desk.accept("putFixture", {
        ref: "live",
        competition: "Cup",
        participants: ["North", "South"],
        ...live,
      });
      const waiting = desk.slip(desk.book.fixture("live")!.gameIds[0]!, 1, 500);
      if (desk.answer("placeBet", waiting) !== "waiting") throw new Error("The bet does not wait.");
    },
  },
  delay: { before: (desk, bite, way) => void (bite && !way.isInPlay && kickOff(desk, way)) },
  stop: {
    onTheWay(desk, bite, { game }) {
      desk.accept("suspendGame", { gameId: game });
      if (!bite) desk.accept("resumeGame", { gameId: game });
    },
  },
  stopDuringDelay: {
    before: (desk, bite, way) => void (bite && !way.isInPlay && kickOff(desk, way)),
    meanwhile(desk, bite, { game }) {
      // Without a bite, another match stops.
      for (const type of ["suspendGame", "resumeGame"] as const)
        desk.accept(type, { gameId: bite ? game : 3 });
    },
  },
  oddsLock: { onTheWay: (desk, bite, { game }) => moveOdds(desk, bite ? game : 3) },
  oddsLockDuringDelay: {
    before: (desk, bite, way) => void (bite && !way.isInPlay && kickOff(desk, way)),
    meanwhile: (desk, bite, { game }) => moveOdds(desk, bite ? game : 3),
  },
  /** With two admins, the node bounds what sales may gain before a result. A stake gains nothing until then. */
  secondPersonBoundsGains: {
    onTheWay: (_, bite, { request }) =>
      "price" in request ? ({ ...request, gainMax: request.price - COST - bite } as Command) : request,
  },
} as const satisfies Record<string, Guard>;

/** Tries the way against the guard. @returns the answer, and after `waiting` the decision too */
export function tryAgainst(guard: Guard, bite: Bite, way: Way): { answer: string; gain: number } {
  const desk = prepared(way);
  guard.before?.(desk, bite, way);
  const attempt = way.attempt(desk);
  const request = { ...(guard.onTheWay?.(desk, bite, attempt) ?? attempt.request), key: "the-attempt" };
  const before = desk.gain();
  const answer = decide(desk, request, () => guard.meanwhile?.(desk, bite, attempt));
  return { answer, gain: desk.gain() - before };
}

/** The second admin previews a result, and the request gets in before their approval. @returns the approval's answer */
export function approveResultAfter(way: Way, isSent: boolean): string {
  const desk = prepared(way);
  const fixtureId = way.fixture;
  // The other legs of a multiple that is for sale are void, so that this result would pay it.
  if (way.prepare !== undefined) for (const id of [1, 4]) desk.accept("voidGame", { gameId: id, reason });
  payAll(desk);
  const facts =
    fixtureId === 3 ? { state: "final", score: [2, 1] } : { state: "final", order: [[1], [2], [3]] };
  const seen = desk.book.previewFacts(fixtureId, facts as never, unixMillis(KICK_OFF + DAY));
  if (isSent) decide(desk, { ...way.attempt(desk).request, key: "the-attempt" });
  desk.now = KICK_OFF + DAY;
  const { previewHash } = seen as { previewHash: string };
  return desk.answer("recordFacts", { fixtureId, facts: facts as never, previewHash });
}

function prepared(way: Way): Desk {
  const desk = deskFor(way);
  way.prepare?.(desk);
  if (way.isInPlay) kickOff(desk, way);
  return desk;
}

function decide(desk: Desk, request: Command, meanwhile = (): void => undefined): string {
  const first = answerOf(desk.apply(request));
  if (first !== "waiting") return first;
  meanwhile();
  desk.tick(desk.now + DELAY_MS - 1);
  if (answerOf(desk.apply(request)) !== "waiting") return "decided early";
  desk.tick(desk.now + 1);
  return `waits, ${answerOf(desk.apply(request))}`;
}

function limit(desk: Desk, which: "stake" | "loss", day: number): void {
  desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, [which]: { day } } });
}

/** The account "twin" becomes Alice's second one. */
function link(desk: Desk): void {
  for (const actor of ["alice", "twin"]) desk.accept("openAccount", { actor });
  desk.accept("setRules", { linkAccounts: true, reason });
  desk.accept("linkAccounts", { userId: "alice", otherId: "twin", by: "address", reason });
}

function breakBy(desk: Desk, by: "staff" | "register", bite: Bite): void {
  link(desk);
  desk.accept("setBreak", { userId: "twin", by, until: desk.now + 1 + bite, reason });
  desk.now += 1;
}

/** The other account sets the limit, and uses a part of it. */
function sharedLimit(desk: Desk, which: "stake" | "loss", bite: Bite): void {
  link(desk);
  desk.place(2, 1, 100 + bite, "twin");
  desk.accept("setLimits", { actor: "twin", limits: { ...NO_LIMITS, [which]: { day: COST + 100 } } });
}

function allBut(desk: Desk, rest: number): number {
  desk.apply(command("openAccount", { actor: "alice" }));
  return desk.book.account(ALICE)!.balance - rest;
}

/** Shortens the first outcome by a tenth, and lengthens the others. */
function moveOdds(desk: Desk, game: number): void {
  const odds = desk.book
    .game(gameId(game))!
    .outcomes.map((each, at) => each.odds! + (at === 0 ? -1_000 : 5_000));
  desk.accept("setPrices", { gameId: game, odds });
}
