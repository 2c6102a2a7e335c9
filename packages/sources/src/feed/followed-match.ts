// One match as a feed follows it. What it remembers only makes it careful: after a restart it waits again.
import type { Commands, Facts } from "@quorumbook/client";
import type { Live, Match, Result } from "../match.ts";
import { isSameDay } from "../pairing/evidence.ts";
import { ask, type Fixture, hasBegun, isOver, refusalIn } from "../sync/book.ts";
import { factsOf } from "../sync/facts.ts";
import { lackingInWords } from "../sync/lacking.ts";
import { resultInWords, timeInWords } from "../sync/preview.ts";

/** Bettors read these reasons. */
export const STOPS = {
  lost: "The data feed has lost this match",
  unpriced: "The data feed has no prices",
  unsure: "The data feed is being checked",
} as const;
export type Stop = (typeof STOPS)[keyof typeof STOPS];

/** What a round found: why betting must stop, and what a person must do. */
export interface Finding {
  readonly stop?: Stop | undefined;
  readonly waiting?: string | undefined;
}

/** A result counts when the source has given it twice, this far apart. */
const CONFIRM_MS = 3 * 60_000;
/** A lower score counts when the source has kept it for so long. */
const LOWER_SCORE_MS = 60_000;
/** For so long after its start, the desk is told that the source has another result than the book. */
const DISPUTED_MS = 7 * 86_400_000;
/** After so long without a result, a person has to look. */
const OVERDUE_MS = 2 * 86_400_000;
const PHASE_ORDER = ["firstHalf", "halfTime", "secondHalf", "ended"];

export class FollowedMatch {
  /** The last import that the book took, so that an unchanged source costs no request. */
  imported: string | undefined;
  /** The fixture's prices after that import. Once they are others, the import is sent again. */
  pricesThen: string | undefined;
  readonly #commands: Commands;
  /** What the source has been saying since when. */
  #claim: { readonly text: string; readonly since: number } | undefined;

  /** An addition to the result that the book has no use for. */
  #needless: string | undefined;

  constructor(commands: Commands) {
    this.#commands = commands;
  }

  /** Whether the source's claim still has to be confirmed. */
  get isUnconfirmed(): boolean {
    return this.#claim !== undefined;
  }

  /** Sends the live score or the result. @param validMs how long a live score holds */
  async follow(match: Match, fixture: Fixture, now: number, validMs: number): Promise<Finding> {
    const { result, live } = match;
    const claim = this.#claim;
    this.#claim = undefined;
    const heldFor = (text: string): number => {
      this.#claim = claim?.text === text ? claim : { text, since: now };
      return now - this.#claim.since;
    };
    const age = now - Date.parse(fixture.startsAt);
    if (isOver(fixture)) {
      const dispute = disputeOf(match, fixture);
      if (dispute.waiting === undefined) return await this.#complete(match, fixture, heldFor);
      return age < DISPUTED_MS ? dispute : lackOf(fixture);
    }
    const fault = match.faults?.find(({ about }) => about === "result");
    if (fault !== undefined) return unsure(fault.text);
    try {
      if (result?.state === "postponed") return await this.#postpone(match, fixture);
      if (result !== undefined) return await this.#settle(match, result, fixture, heldFor, validMs);
      const overdue = overdueOf(fixture, now);
      if (live === undefined || fixture.state === "postponed") return { waiting: overdue };
      return { waiting: overdue, ...(await this.#sendLive(live, fixture, heldFor, validMs)) };
    } catch (error) {
      const { code, detail } = refusalIn(error);
      if (code === "second_person_required") return unsure("its result needs two admins");
      return code === "taken_over" ? {} : unsure(`the book refuses: ${detail}`);
    }
  }

  /** Suspends the fixture, or lifts the feed's own suspension. The book keeps what a person has done. */
  async setStop(fixture: Fixture, stop: Stop | undefined): Promise<void> {
    const { id, feed, suspension, control } = fixture;
    const isByHand = control === "hand" || (suspension !== undefined && feed?.stop === undefined);
    if (feed === undefined || feed.stop === stop || isByHand || isOver(fixture)) return;
    const route = `POST /api/fixtures/:id/${stop === undefined ? "resume" : "suspend"}` as const;
    const body = { ...(stop !== undefined && { reason: stop }), byFeed: true } as const;
    await ask((key) => this.#commands.call(route, { params: { id }, body }, key)).catch(refusalIn);
  }

  async #postpone({ start }: Match, fixture: Fixture): Promise<Finding> {
    if (fixture.state === "postponed") return {};
    // A person may have given the match its new date already.
    const isByHand =
      fixture.feed?.byHand.includes("start") ?? (start !== undefined && !isSameDay(start, fixture));
    if (isByHand) return { waiting: "the source has postponed it, but a person has set its start" };
    await this.#record(fixture, { state: "postponed", startsAt: fixture.startsAt });
    return {};
  }

  async #settle(
    match: Match,
    result: Result,
    fixture: Fixture,
    heldFor: (text: string) => number,
    validMs: number,
  ): Promise<Finding> {
    const { version } = await ask(() => this.#commands.rules());
    const made = await factsOf(this.#commands, match, result, fixture, { version });
    if ("code" in made) return unsure(made.text);
    const heldMs = heldFor(made.words);
    const { state, score, halfTime } = result;
    const isShown =
      state === "final" && score !== undefined && fixture.state !== "postponed" && !isLower(score, fixture);
    // Only the final whistle closes the markets of a match whose start is wrong in the book.
    if (isShown) await this.#putLive(fixture, { phase: "ended", score, halfTime }, validMs);
    if (heldMs < CONFIRM_MS) return { stop: isShown ? undefined : STOPS.unsure };
    const recorded = await this.#record(fixture, made.facts);
    this.#claim = undefined;
    return lackOf(recorded);
  }

  /** Adds what the source has learnt since the result, if a market lacks it. That market may be void by now. */
  async #complete({ result }: Match, fixture: Fixture, heldFor: (text: string) => number): Promise<Finding> {
    const { facts: known, id } = fixture;
    if (result?.state !== "final" || known?.state !== "final") return lackOf(fixture);
    const news = {
      ...(known.halfTime === undefined && result.halfTime && { halfTime: [...result.halfTime] }),
      ...(known.winner === undefined && result.winner && { winner: result.winner }),
    };
    const text = JSON.stringify(news);
    if (text === "{}" || text === this.#needless || heldFor(text) < CONFIRM_MS) return lackOf(fixture);
    const facts = { ...known, ...news, partial: true };
    try {
      const { markets } = await ask(() => this.#commands.previewFacts(id, facts));
      if (markets.some(({ change }) => change === "settled" || change === "resettled"))
        return lackOf(await this.#record(fixture, facts));
    } catch (error) {
      if (refusalIn(error).code === "second_person_required")
        return { waiting: "the source now has more of its result, which needs two admins" };
    }
    this.#needless = text;
    return lackOf(fixture);
  }

  async #sendLive(
    live: Live,
    fixture: Fixture,
    heldFor: (text: string) => number,
    validMs: number,
  ): Promise<Finding> {
    const [order, before] = [live.phase, fixture.live?.phase ?? ""].map((phase) =>
      PHASE_ORDER.indexOf(phase),
    );
    const isEarlier =
      fixture.live?.phase === "ended" ? live.phase !== "ended" : order !== -1 && (order ?? 0) < (before ?? 0);
    const isOlder = live.phase === fixture.live?.phase && (live.minute ?? Infinity) < fixture.live.minute;
    if (isEarlier) return {};
    if (isLower(live.score, fixture) && heldFor(live.score.join()) < LOWER_SCORE_MS)
      return { stop: STOPS.unsure };
    if (isOlder && live.score.join() === fixture.live?.score.join()) return {};
    this.#claim = undefined;
    await this.#putLive(fixture, live, validMs);
    return {};
  }

  async #putLive({ id }: Fixture, { phase, minute, score, halfTime }: Live, validMs: number): Promise<void> {
    const body = {
      phase,
      score: [...score],
      validMs,
      ...(minute !== undefined && { minute }),
      ...(halfTime && { halfTime: [...halfTime] }),
    };
    await ask((key) => this.#commands.call("PUT /api/fixtures/:id/live", { params: { id }, body }, key));
  }

  /** Without a reason, the book refuses any correction. */
  async #record({ id }: Fixture, facts: Facts): Promise<Fixture> {
    return (await ask((key) => this.#commands.recordFacts(id, facts, {}, key))).fixture;
  }
}

/** What to do with a fixture of the feed that its answer lacks. */
export function lostFinding(fixture: Fixture, now: number): Finding {
  if (isOver(fixture) || fixture.state === "postponed") return {};
  const waiting = hasBegun(fixture, now)
    ? "the source has lost it before its result"
    : "the source has lost it";
  return { stop: STOPS.lost, waiting };
}

export function overdueOf(fixture: Fixture, now: number): string | undefined {
  const isOverdue = now - Date.parse(fixture.startsAt) > OVERDUE_MS;
  return isOverdue && !isOver(fixture) && fixture.state !== "postponed"
    ? "the source has no result yet"
    : undefined;
}

export function unsure(waiting: string): Finding {
  return { stop: STOPS.unsure, waiting };
}

/** The rest of a tie needs no person. */
function lackOf({ lacking, voidsAt }: Fixture): Finding {
  return voidsAt === undefined
    ? {}
    : { waiting: `${lackingInWords(lacking)}, until ${timeInWords(voidsAt)}` };
}

function isLower(score: readonly number[], { live }: Fixture): boolean {
  return score.some((goals, side) => goals < (live?.score[side] ?? 0));
}

/** The feed never corrects a result. */
function disputeOf({ result, counts, participants }: Match, { facts }: Fixture): Finding {
  if (result?.state !== "final" || counts === "perhapsExtraTime") return {};
  const settled = counts === "overtime" ? (facts?.scoreAfterOvertime ?? facts?.score) : facts?.score;
  const differs = (ours: readonly number[] | undefined, theirs: readonly number[] | undefined) =>
    ours !== undefined && theirs !== undefined && ours.join() !== theirs.join();
  const agrees =
    facts?.state === "final" && !differs(settled, result.score) && !differs(facts.halfTime, result.halfTime);
  return agrees
    ? {}
    : { waiting: `the source now has another result: ${resultInWords(result, participants)}` };
}
