// The real start of a match as a feed follows it. It is recorded only if it voids or restores a bet or a pick.
import { isOver, refusalIn, wireTime, wordsOf } from "../sync/book.ts";
import { timeInWords } from "../sync/preview.ts";
import { effectInWords, latestStartOf, realStartOf, sendStart } from "../sync/real-start.ts";
import {
  SteadyReport,
  heldByRule,
  independentOf,
  rivalsOf,
  SAME_START_MS,
  trustsOneSource,
} from "./confirmation.ts";
import { type Finding, proposing, STOPS, type Turn, unsure } from "./finding.ts";

type Preview = Awaited<ReturnType<typeof sendStart>>;

export class FollowedStart {
  readonly #steadyReport = new SteadyReport();
  /** A start that changes no bet of a finished match, so that a season of results costs no request in each round. */
  #harmless: string | undefined;

  /** Whether a start that would change bets waits for the source to repeat it. */
  isUnconfirmed(now: number): boolean {
    return this.#steadyReport.isFresh(now);
  }

  /** @returns undefined once no late bet stands by this source's start, and otherwise why a result must wait */
  async follow(turn: Turn): Promise<Finding | undefined> {
    const { commands, feed, match, fixture, now } = turn;
    const { realStart } = fixture;
    const at = realStartOf(match, fixture) ?? latestStartOf(match, fixture, now);
    const text = `${at} ${realStart?.at}`;
    if (at === undefined || text === this.#harmless || isDecided(turn, at)) return this.#done();
    try {
      const preview = await sendStart(commands, fixture, { at, feed }, true);
      if (effectInWords(preview) !== undefined) return await this.#record(turn, at, preview);
    } catch (error) {
      return unsure(`the book refuses the source's start: ${wordsOf(refusalIn(error))}`);
    }
    if (isOver(fixture)) this.#harmless = text;
    return this.#done();
  }

  async #record(turn: Turn, at: number, preview: Preview): Promise<Finding | undefined> {
    const { commands, feed, match, fixture, now } = turn;
    const said = { kind: "start", startsAt: wireTime(at) } as const;
    const since = wireTime(this.#steadyReport.since(said, turn));
    if (this.#steadyReport.isFresh(now)) return { stop: STOPS.unsure };
    const propose = (why: string): Finding => {
      const reason = `its start at ${timeInWords(said.startsAt)} ${effectInWords(preview)}, but ${why}`;
      return proposing({ ...said, fixtureId: fixture.id, reason, since });
    };
    if (match.start?.isWholeDay === true) return propose("the source gives only its day, which ends then");
    const rivals = rivalsOf(turn, "start");
    const startOf = ({ startsAt = "" }) => Date.parse(startsAt);
    const other = rivals.find((one) => Math.abs(startOf(one) - at) > SAME_START_MS);
    const seconds = independentOf(turn, rivals);
    const alone = seconds.length > 0 ? undefined : (overruled(turn) ?? tooGrave(turn, preview));
    const why =
      other === undefined
        ? (heldByRule(turn, seconds.length > 0) ?? alone)
        : `${other.feed} has another start`;
    if (why !== undefined) return propose(why);
    try {
      // A bet between two starts that agree gets the benefit of the doubt.
      await sendStart(commands, fixture, {
        at: trustsOneSource(turn) ? at : Math.max(at, ...seconds.map(startOf)),
        feed,
      });
    } catch (error) {
      if (refusalIn(error).code === "second_person_required") return propose("that needs two admins");
      throw error;
    }
    return this.#done();
  }

  #done(): undefined {
    this.#steadyReport.drop();
    return undefined;
  }
}

/** Whether a person has recorded the start, or a feed one that is as good as the same. */
function isDecided(turn: Turn, at: number): boolean {
  const { realStart } = turn.fixture;
  if (realStart?.feed === undefined) return realStart !== undefined;
  // A start of its own is checked again, because a request may have broken off before its last bets.
  const apartMs = Math.abs(Date.parse(realStart.at) - at);
  const isItsOwn = realStart.feed === turn.feed && (apartMs === 0 || trustsOneSource(turn));
  return !isItsOwn && apartMs <= SAME_START_MS;
}

/** Whoever can edit a source must not get a lost stake back by it, nor a bet that they have sold. */
function tooGrave({ fixture }: Turn, { voided, sales, hasMore }: Preview): string | undefined {
  if (voided === 0) return undefined;
  if (isOver(fixture)) return "the match is settled";
  if (hasMore === true) return "more bets follow than a dry run counts";
  return sales === undefined ? undefined : "it undoes a cash-out";
}

/** One source alone undoes neither another source's start nor a person's. */
function overruled({ fixture: { realStart, feed: marks }, feed }: Turn): string | undefined {
  if (realStart !== undefined)
    return realStart.feed === feed ? undefined : `${realStart.feed} has another start`;
  return marks?.byHand.includes("start") === true ? "a person has set another start" : undefined;
}
