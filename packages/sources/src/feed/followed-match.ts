// One match as a feed follows it. What it remembers only makes it careful: after a restart it waits again.
import type { Commands, Rules } from "@quorumbook/client";
import type { Live } from "../match.ts";
import { isSameDay } from "../pairing/evidence.ts";
import { ask, type Fixture, hasBegun, isOver, refusalIn, wireTime, wordsOf } from "../sync/book.ts";
import { OVERDUE_MS } from "../sync/stale-source.ts";
import {
  agree,
  SteadyReport,
  heldByRule,
  independentOf,
  rivalsOf,
  SAME_START_MS,
  trustsOneSource,
} from "./confirmation.ts";
import { type Finding, proposing, type Stop, STOPS, together, type Turn, unsure } from "./finding.ts";
import { FollowedResult } from "./followed-result.ts";
import { FollowedStart } from "./followed-start.ts";
import { hasFewerCards, isLower, liveOf, putLive, tallyOf } from "./live-score.ts";
import { SINCE } from "@quorumbook/betting-core/internal";

/** A lower score counts when the source has kept it for so long. */
const LOWER_SCORE_MS = 60_000;
const PHASE_ORDER = ["firstHalf", "halfTime", "secondHalf", "ended"];

interface Stopper {
  readonly name: string;
  readonly rules: Rules;
}

export class FollowedMatch {
  /** The last import that the book took, so that an unchanged source costs no request. */
  imported: string | undefined;
  /** The fixture's prices after that import. Once they are others, the import is sent again. */
  pricesThen: string | undefined;
  readonly #commands: Commands;
  readonly #start = new FollowedStart();
  readonly #result = new FollowedResult();
  readonly #postponement = new SteadyReport();
  /** A live score that is lower than the book's, and since when the source has had it. */
  #lower: { readonly score: string; readonly since: number } | undefined;

  constructor(commands: Commands) {
    this.#commands = commands;
  }

  /** Whether the source has yet to repeat a result, a start or a lower score. */
  isUnconfirmed(now: number): boolean {
    return this.#lower !== undefined || this.#start.isUnconfirmed(now) || this.#result.isUnconfirmed(now);
  }

  /** Sends the live score, or the real start and the result. */
  async follow(turn: Turn): Promise<Finding> {
    const { match, fixture } = turn;
    const { result, faults } = match;
    const lower = this.#lower;
    this.#lower = undefined;
    if (result === undefined || result.state === "postponed") this.#result.drop();
    if (result?.state !== "postponed") this.#postponement.drop();
    try {
      if (isOver(fixture)) {
        const isPlayed = fixture.state === "final" && result?.state === "final";
        const late = isPlayed ? await this.#start.follow(turn) : undefined;
        return together(late ?? {}, await this.#result.review(turn));
      }
      const fault = faults?.find(({ about }) => about === "result");
      if (fault !== undefined) return unsure(fault.text);
      if (result?.state === "postponed") return await this.#postpone(turn);
      if (result !== undefined)
        return await this.#result.settle(turn, result, () => this.#start.follow(turn));
      const live = liveOf(turn);
      return await this.#awaitResult(turn, live && lower?.score === tallyOf(live) ? lower?.since : undefined);
    } catch (error) {
      const refusal = refusalIn(error);
      const { code } = refusal;
      if (code === "second_person_required") return unsure("its result needs two admins");
      return code === "taken_over" ? {} : unsure(`the book refuses: ${wordsOf(refusal)}`);
    }
  }

  /** Adds or ends the feed's own stop. It does so under any other stop too, which may end first. */
  async setStop({ name, rules }: Stopper, fixture: Fixture, stop: Stop | undefined): Promise<void> {
    const { id, feed, suspension, control } = fixture;
    if (feed === undefined || control === "hand" || isOver(fixture)) return;
    const isSame = stop === undefined ? feed.stop === undefined : feed.stopCode === stop.code;
    // A feed that has lost the lead can only end the stop that it has left.
    if (feed.name === name ? isSame : stop !== undefined || suspension?.feeds?.includes(name) !== true)
      return;
    const hasOwners = rules.version >= SINCE.stops;
    const [params, own] = [{ id }, { byFeed: true, ...(hasOwners && { feed: name }) } as const];
    const why = stop && { reason: stop.reason, ...(hasOwners && { code: stop.code }) };
    await ask((key) =>
      why === undefined
        ? this.#commands.call("POST /api/fixtures/:id/resume", { params, body: own }, key)
        : this.#commands.call("POST /api/fixtures/:id/suspend", { params, body: { ...own, ...why } }, key),
    ).catch(refusalIn);
  }

  async #awaitResult(turn: Turn, lowerSince: number | undefined): Promise<Finding> {
    const { feed, match, fixture, now, leads } = turn;
    const { start } = match;
    const live = liveOf(turn);
    // The source may have taken back the start that has voided bets, together with its result.
    const late = fixture.realStart?.feed === feed ? await this.#start.follow(turn) : undefined;
    const isOverElsewhere = rivalsOf(turn, "result").length + rivalsOf(turn, "start").length > 0;
    const found = together(late ?? {}, {
      stop: isOverElsewhere ? STOPS.unsure : undefined,
      ...overdueOf(fixture, now),
    });
    if (live === undefined || !leads || fixture.state === "postponed") return found;
    if ((start?.at ?? now) - now > SAME_START_MS)
      return unsure("the source has a score before the match begins");
    return together(found, await this.#sendLive(turn, live, lowerSince ?? now));
  }

  /** A postponed match lapses, which voids its bets. So the rule on results holds for it too. */
  async #postpone(turn: Turn): Promise<Finding> {
    const { match, fixture, leads } = turn;
    const { start } = match;
    if (fixture.state === "postponed") return {};
    const notLed = leads ? undefined : `${fixture.feed?.name} has not`;
    if (notLed && trustsOneSource(turn)) return { waiting: `the source has postponed it, but ${notLed}` };
    // A person may have given the match its new date already.
    const isByHand =
      fixture.feed?.byHand.includes("start") ?? (start !== undefined && !isSameDay(start, fixture));
    if (isByHand) return { waiting: "the source has postponed it, but a person has set its start" };
    const said = { kind: "result", facts: { state: "postponed" } } as const;
    const seconds = independentOf(turn, rivalsOf(turn, "result"));
    const isSeconded = seconds.some((one) => agree(said.facts, one.facts));
    const why = notLed ?? heldByRule(turn, isSeconded);
    if (why !== undefined) {
      const since = wireTime(this.#postponement.since(said, turn));
      const reason = `the source has postponed it, but ${why}`;
      return proposing({ ...said, fixtureId: fixture.id, reason, since });
    }
    const facts = { state: "postponed", startsAt: fixture.startsAt } as const;
    await ask((key) => this.#commands.recordFacts(fixture.id, facts, {}, key));
    return {};
  }

  async #sendLive(turn: Turn, live: Live, since: number): Promise<Finding> {
    const { fixture, now } = turn;
    const [order, before] = [live.phase, fixture.live?.phase ?? ""].map((phase) =>
      PHASE_ORDER.indexOf(phase),
    );
    const isEarlier =
      fixture.live?.phase === "ended" ? live.phase !== "ended" : order !== -1 && (order ?? 0) < (before ?? 0);
    const isOlder = live.phase === fixture.live?.phase && (live.minute ?? Infinity) < fixture.live.minute;
    if (isEarlier) return {};
    if ((isLower(live.score, fixture) || hasFewerCards(live, fixture)) && now - since < LOWER_SCORE_MS) {
      this.#lower = { score: tallyOf(live), since };
      return { stop: STOPS.unsure };
    }
    if (!isOlder || tallyOf(live) !== (fixture.live && tallyOf(fixture.live))) await putLive(turn, live);
    return {};
  }
}

/** What to do with a fixture of the feed that its answer lacks. */
export function lostFinding(fixture: Fixture, now: number): Finding {
  if (isOver(fixture) || fixture.state === "postponed") return {};
  const waiting = hasBegun(fixture, now)
    ? "the source has lost it before its result"
    : "the source has lost it";
  return { stop: STOPS.lost, waiting, code: "lost" };
}

export function overdueOf(fixture: Fixture, now: number): Finding {
  const isOverdue = now - Date.parse(fixture.startsAt) > OVERDUE_MS;
  return isOverdue && !isOver(fixture) && fixture.state !== "postponed"
    ? { waiting: "the source has no result yet", code: "noResult" }
    : {};
}
