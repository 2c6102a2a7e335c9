// @module-tag feature
// All owners stop and resume markets in any order, through snapshots and the upgrade.
import { budget } from "@quorumbook/test-support/budget";
import * as fc from "fast-check";
import { expect, onTestFinished, test, vi } from "vitest";
import { MarketStopsTable } from "../../src/features/stops/stops-tables.ts";
import type { StopView } from "../../src/index.ts";
import { FEED, HOUR, ODDS, StopsDesk, total } from "./stops-desk.ts";

/** Everybody uses the words of the others too. */
const REASONS = [
  "Team news",
  "Waiting for the result to be confirmed",
  "Paused after an outage",
  "The data feed is silent",
  "Prices are out of date",
  "Suspended by the operator",
];

interface Turn {
  readonly desk: StopsDesk;
  readonly games: number[];
  readonly gameId: number;
  readonly actor: string;
  readonly reason: string;
  readonly number: number;
}

/** What a move must add, and what it may end. `before` has the stops that the market had. */
interface Effect {
  readonly adds?: (gameId: number) => Partial<StopView> | false;
  readonly ends?: (stop: StopView, gameId: number, before: StopView[]) => boolean;
  /** It must end all that it may. */
  readonly isSure?: true;
}

const isOfMatch = ({ desk }: Turn, id: number): boolean => desk.book.game(id as never)!.fixtureId === 1;
const isOfOthers = ({ cause }: StopView): boolean => ["feed", "silentFeed", "disputedStart"].includes(cause);
/** A person overrules a feed or a source only if no stop of staff has hidden it. */
const mayOverrule = (stop: StopView, before: StopView[]): boolean =>
  isOfOthers(stop) ? !before.some(({ cause }) => cause === "staff" || cause === "restore") : false;
const isForPeople = ({ cause }: StopView): boolean => ["staff", "restore", "emergency"].includes(cause);

const AT_ANY_VERSION: Record<string, (turn: Turn) => Effect> = {
  suspendMarket({ desk, gameId, actor, reason }) {
    desk.must("suspendGame", { actor: `${actor} at a market`, gameId, reason });
    return { adds: (id) => id === gameId && { cause: "staff", owner: `${actor} at a market` } };
  },
  resumeMarket({ desk, gameId, actor }) {
    desk.send("resumeGame", { actor, gameId });
    return { ends: (stop, id, before) => id === gameId && (isForPeople(stop) || mayOverrule(stop, before)) };
  },
  suspendMatch(turn) {
    const { desk, actor, reason } = turn;
    desk.match("suspended", { actor, reason });
    return { adds: (id) => isOfMatch(turn, id) && { cause: "staff", owner: actor } };
  },
  resumeMatch(turn) {
    const before = turn.desk.book.stops.ofFixture(1).filter(({ owner }) => !owner?.endsWith("market"));
    // A stop without an owner comes from version 9, and may be the market's or the match's.
    const ofMatch = before.filter(({ owner }) => owner !== undefined);
    turn.desk.match("open", { actor: turn.actor });
    const ends = (stop: StopView) =>
      (isForPeople(stop) && !stop.owner?.endsWith("market")) || mayOverrule(stop, ofMatch);
    return { ends: (stop, id) => isOfMatch(turn, id) && ends(stop) };
  },
  feedResumes({ desk }) {
    desk.match("open", FEED);
    return {
      ends: ({ cause, owner }) => (cause === "feed" || cause === "silentFeed") && owner === "one",
      isSure: true,
    };
  },
  feedStops(turn) {
    // New words each time, because a stop that a person has overruled does not come back.
    turn.desk.match("suspended", { ...FEED, reason: `${turn.reason} ${turn.desk.book.index}` });
    return { adds: (id) => isOfMatch(turn, id) && { cause: "feed", owner: "one" } };
  },
  ask(turn) {
    const { desk, gameId, actor } = turn;
    const results = [{ fixtureId: 1, facts: { state: "final", score: [1, 0] } }];
    const protects = isOfMatch(turn, gameId) ? { results } : { games: [gameId] };
    const request = { actor, fingerprint: `${desk.book.index}`, request: "", protects };
    const { id: requestId } = desk.must("askApproval", request);
    return { adds: (id) => id === gameId && { cause: "request", requestId } };
  },
  withdraw({ desk, number }) {
    const waiting = desk.book.inbox.approvals(desk.now as never);
    const id = waiting[number % waiting.length]?.id ?? 1;
    desk.must("decideApproval", { step: "withdraw", id });
    return { ends: ({ requestId }) => requestId === id, isSure: true };
  },
  restore({ desk }) {
    const bookId = desk.book.index.toString(16).padStart(16, "0");
    desk.must("nameBook", { bookId, completeUntil: desk.now - HOUR, dropped: [], droppedCount: 0 });
    return { adds: () => ({ cause: "restore" }) };
  },
  pricesRunOut({ desk, gameId }) {
    if (desk.send("setPrices", { actor: "tom", gameId, odds: ODDS, validMs: 2_000 }).outcome.rejection)
      return {};
    desk.pass(2_000);
    desk.must("expire");
    return { adds: (id) => id === gameId && { cause: "oldPrices" } };
  },
  newPrices({ desk, gameId }) {
    desk.send("setPrices", { actor: "tom", gameId, odds: ODDS });
    return { ends: ({ cause }, id) => id === gameId && cause === "oldPrices", isSure: true };
  },
  newMarket({ desk, games, number }) {
    if (games.length > 6) return {};
    const markets = [total(2 + 4 * games.length)];
    games.push(
      number % 2 ? desk.open({ strategy: "quoted", odds: ODDS }) : desk.import({ markets }).gameIds.at(-1)!,
    );
    return {};
  },
};

const MOVES: Record<string, (turn: Turn) => Effect> = {
  ...AT_ANY_VERSION,
  pull({ desk, actor, reason }) {
    desk.must("pullEmergencyStop", { actor, reason });
    return { adds: () => ({ cause: "emergency" }) };
  },
  end({ desk }) {
    desk.must("endEmergencyStop", { seenIndex: desk.book.index });
    return { ends: ({ cause }) => cause === "emergency", isSure: true };
  },
  afterRestore(turn) {
    const { desk, gameId } = turn;
    if (isOfMatch(turn, gameId)) desk.match("open", { afterRestore: true });
    else desk.must("resumeGame", { gameId, afterRestore: true });
    const isReached = (id: number): boolean =>
      id === gameId || (isOfMatch(turn, id) && isOfMatch(turn, gameId));
    return { ends: ({ cause }, id) => cause === "restore" && isReached(id), isSure: true };
  },
  anotherFeedResumes({ desk }) {
    desk.match("open", { ...FEED, feed: "two" });
    return {};
  },
  keyResumes({ desk, gameId }) {
    if (desk.book.stops.emergency() !== undefined)
      expect(desk.send("resumeGame", { gameId, byKey: true }).outcome.rejection.code).toBe("taken_over");
    return {};
  },
  dispute(turn) {
    const { desk } = turn;
    desk.now += 1;
    desk.import({ startsAt: desk.now, listed: { source: "sheet", disputed: true } });
    return { adds: (id) => isOfMatch(turn, id) && { cause: "disputedStart", owner: "sheet" } };
  },
};

/** Ends are likelier than stops, or markets would hardly ever be open. */
const ENDS = ["resumeMarket", "resumeMatch", "feedResumes", "withdraw", "newPrices", "end", "afterRestore"];
const step = fc.record({
  move: fc.constantFrom(...Object.keys(MOVES), ...ENDS, ...ENDS, "resumeMatch", "reload"),
  number: fc.nat(839),
});

const nameOf = ({ cause, owner, requestId }: StopView): string =>
  cause === "emergency" ? cause : `${cause} ${owner} ${requestId}`;

/** @returns what the runs have met */
async function checkOwners(): Promise<Set<string>> {
  const met = new Set<string>();
  await fc.assert(
    fc.property(fc.array(step, { minLength: 60, maxLength: 60 }), fc.nat(40), async (steps, upgrade) => {
      const raisedAt = upgrade - 20;
      const desk = new StopsDesk(raisedAt > 0 ? 9 : 10);
      const games = [...desk.markets, desk.quoted, desk.pool];
      const unsold = new Map(games.map((id) => [id, desk.bet(id).bet.id]));
      const stopsOf = (id: number) => desk.book.stops.ofGame(id as never);

      for (const [place, { move, number }] of steps.entries()) {
        if (place === raisedAt && place > 0) {
          const stopped = games.filter((id) => !desk.takesBets(id));
          desk.raise();
          desk.pass();
          expect(
            stopped.filter((id) => desk.takesBets(id)),
            "markets that the upgrade has opened",
          ).toEqual([]);
        }
        if (move === "reload") await desk.reload();
        const before = new Map(games.map((id) => [id, stopsOf(id)]));
        const [gameId, reason] = [games[number % games.length]!, REASONS[(number >> 2) % REASONS.length]!];
        const turn = { desk, games, gameId, reason, number, actor: number % 5 < 2 ? "ann" : "bob" };
        const { adds, ends, isSure } = (place < raisedAt ? AT_ANY_VERSION : MOVES)[move]?.(turn) ?? {};
        if (place < raisedAt) continue;

        for (const id of games) {
          const [had, has] = [before.get(id) ?? [], stopsOf(id)];
          for (const stop of had) {
            const [isGone, mayGo] = [!has.map(nameOf).includes(nameOf(stop)), ends?.(stop, id, had) === true];
            // A feed's new stop replaces its last one.
            const isReplaced = move === "feedStops" && stop.cause === "silentFeed";
            if (isGone) met.add(`${stop.cause} ended`);
            if (isGone && !isReplaced) expect(mayGo, `${move} has ended ${nameOf(stop)} on ${id}`).toBe(true);
            if (isSure && mayGo) expect(isGone, `${move} has left ${nameOf(stop)} on ${id}`).toBe(true);
          }
          const added = adds?.(id);
          if (added)
            expect(has, `the stops of ${id} after ${move}`).toContainEqual(expect.objectContaining(added));
          expect(desk.book.game(id as never)!.status).toBe(has.length === 0 ? "open" : "suspended");

          const betId = unsold.get(id);
          const sale = betId && desk.send("cashOut", { actor: "cy", betId, price: 1, accept: "any" }).outcome;
          if (sale)
            expect(sale.rejection?.code, `a cash-out on ${id}`).toBe(
              has.length === 0 ? undefined : "betting_closed",
            );
          const bet = desk.bet(id);
          expect(bet.rejection?.code, `a bet on ${id}`).toBe(has.length === 0 ? undefined : "betting_closed");
          if (bet.bet) unsold.set(id, bet.bet.id);
          met.add(has.length === 0 ? "open" : has.length > 2 ? "three stops" : "stopped");
        }
      }
    }),
    { seed: 10, numRuns: budget(60, 2_000, 15), endOnFailure: true },
  );
  return met;
}

test("a market takes bets and cash-outs exactly when no stop stands, and each owner ends only its own", async () => {
  const met = await checkOwners();
  const causes = ["staff", "feed", "request", "restore", "oldPrices", "emergency", "disputedStart"];
  expect([...met]).toEqual(
    expect.arrayContaining(["open", "three stops", ...causes.map((one) => `${one} ended`)]),
  );
});

test("that property fails if new prices also end a trader's stop", async () => {
  const end = Reflect.get(MarketStopsTable.prototype, "end");
  const planted = vi.spyOn(MarketStopsTable.prototype, "end");
  onTestFinished(() => planted.mockRestore());
  planted.mockImplementation(function (this: MarketStopsTable, gameId, causes) {
    return end.call(this, gameId, causes.includes("sureWin") ? [...causes, "staff"] : causes);
  });
  await expect(checkOwners()).rejects.toMatchObject({
    cause: { message: expect.stringMatching(/has ended staff/) },
  });
});
