// Brings the fixtures of one competition up to date with one answer of its source.
import type { Commands } from "@quorumbook/client";
import type { Listing, Match } from "../match.ts";
import { ROUND_MS } from "../pairing/evidence.ts";
import { type Pair, pairRows } from "../pairing/pair-rows.ts";
import { readFeedsShelf } from "../pairing/read-shelf.ts";
import { ask, type Fixture, findFixture, isOver, wireTime } from "../sync/book.ts";
import { History } from "../sync/modelled-markets.ts";
import { nameOf } from "../sync/preview.ts";
import { isPlaceholder } from "../text/names.ts";
import { type FeedContext, importMatch, pricesOf } from "./feed-offer.ts";
import { type Finding, FollowedMatch, lostFinding, overdueOf, unsure } from "./followed-match.ts";
import type { Service } from "./service.ts";

export interface Waiting {
  readonly ref: string;
  readonly name: string;
  readonly reason: string;
}

export interface SyncOptions {
  /** The book marks the feed's fixtures with this name. */
  readonly name: string;
  readonly service: Service;
  /** Matches are offered so long before their start. */
  readonly aheadMs: number;
  readonly inPlay: boolean;
  readonly say: (line: string) => void;
}

const SEASON_MS = 365 * 86_400_000;

export class FeedSync {
  /** What waits for a person. */
  waiting: readonly Waiting[] = [];
  /** The starts of the fixtures that have no result yet, and wait for no person. Undefined before the first answer. */
  openStarts: readonly number[] | undefined;
  /** Whether a result or a lower score waits for the source to repeat it. */
  isUnconfirmed = false;
  readonly #commands: Commands;
  readonly #options: SyncOptions;
  /** By fixture. It has only those of the last answer, so it does not grow. */
  #followed = new Map<number, FollowedMatch>();

  constructor(commands: Commands, options: SyncOptions) {
    this.#commands = commands;
    this.#options = options;
  }

  /**
   * @param validMs how long a live score holds
   * @param waited what waited for a person in the feed's last report
   * @throws BookError if the book does not answer
   */
  async sync(listing: Listing, now: number, validMs: number, waited: readonly Waiting[]): Promise<void> {
    const { name: feed, service, inPlay, say } = this.#options;
    const commands = this.#commands;
    const matches = listing.matches.filter(
      ({ start, participants }) => start !== undefined && !participants.some(isPlaceholder),
    );
    const rules = await ask(() => commands.rules());
    const shelf = await readFeedsShelf(
      commands,
      rules.version,
      { feed, from: wireTime(now - SEASON_MS), nearFrom: wireTime(now - ROUND_MS) },
      new Set(matches.flatMap(({ competition }) => competition ?? [])),
      matches.filter((match) => this.#isSoon(match, now)).map(({ ref }) => ref),
    );
    const { fixtures } = shelf;
    const pairOf = pairRows({ ...listing, matches }, shelf, now, feed);
    const history = service.hasOdds ? undefined : new History(listing, fixtures);
    const context: FeedContext = {
      commands,
      name: feed,
      listing,
      rules,
      now,
      history,
      inPlay,
      hasOdds: service.hasOdds,
    };

    const round: { fixture: Fixture | undefined; name: string; ref: string; finding: Finding }[] = [];
    for (const match of matches) {
      const pair = pairOf(match);
      const { fixture: known } = pair;
      const reason = waited.find(({ ref }) => ref === known?.ref)?.reason;
      const done =
        known !== undefined && isOlder(match, known, feed)
          ? { fixture: known, finding: { waiting: reason ?? overdueOf(known, now) } }
          : await (pair.doubt === undefined
              ? this.#syncMatch(match, pair, context, validMs)
              : this.#holdMatch(match, pair, context));
      round.push({
        ...done,
        name: done.fixture?.name ?? nameOf(match),
        ref: done.fixture?.ref ?? match.ref ?? "",
      });
    }
    const listed = new Set(round.map(({ fixture }) => fixture?.id));
    for (const fixture of fixtures.filter((one) => !listed.has(one.id) && one.feed?.name === feed)) {
      const finding = fixture.control === "hand" ? {} : lostFinding(fixture, now);
      await this.#followerOf(fixture).setStop(fixture, finding.stop);
      round.push({ fixture, name: fixture.name, ref: fixture.ref, finding });
    }

    const waiting = round.flatMap(({ ref, name, finding }) =>
      finding.waiting ? [{ ref, name, reason: finding.waiting }] : [],
    );
    const isKnown = (one: Waiting) =>
      this.waiting.some(({ name, reason }) => name === one.name && reason === one.reason);
    for (const { name, reason } of waiting.filter((one) => !isKnown(one)))
      say(`${name} waits for a person: ${reason}`);
    const own = round.flatMap(({ fixture }) => fixture ?? []);
    const open = round.flatMap(({ fixture, finding }) =>
      fixture && isPending(fixture) && needsAnswers(finding, fixture, now) ? [fixture] : [],
    );
    this.waiting = waiting;
    this.openStarts = open.map(({ startsAt }) => Date.parse(startsAt));
    this.isUnconfirmed = open.some((fixture) => this.#followerOf(fixture).isUnconfirmed);
    this.#followed = new Map(own.map((fixture) => [fixture.id, this.#followerOf(fixture)]));
  }

  async #syncMatch(match: Match, pair: Pair, context: FeedContext, validMs: number) {
    const { fixture: known } = pair;
    const { commands, now } = context;
    const { start, result } = match;
    const followed = known === undefined ? new FollowedMatch(commands) : this.#followerOf(known);
    const isWanted = known !== undefined || this.#isSoon(match, now);
    // The trader may change any price before he gives the match back.
    if (known?.control === "hand") followed.imported = undefined;
    if (!isWanted || start === undefined || known?.control === "hand") return { fixture: known, finding: {} };
    const imported = await importMatch(match, start, pair, followed, context);
    let fixture = imported.ref === undefined ? known : await findFixture(commands, imported.ref);
    if (fixture === undefined) return { fixture, finding: imported };
    if (imported.ref !== undefined) followed.pricesThen = pricesOf(fixture);
    if (fixture.id !== known?.id) this.#options.say(`${fixture.name} is offered, for ${fixture.startsAt}`);
    this.#followed.set(fixture.id, followed);
    const found = await followed.follow(match, fixture, now, validMs);
    const finding = { stop: found.stop ?? imported.stop, waiting: found.waiting ?? imported.waiting };
    if (result !== undefined && !isOver(fixture)) {
      fixture = (await findFixture(commands, fixture.ref)) ?? fixture;
      if (isOver(fixture))
        this.#options.say(`${fixture.name} is settled: ${fixture.facts?.score?.join("-") ?? fixture.state}`);
    }
    await followed.setStop(fixture, finding.stop);
    return { fixture, finding };
  }

  /** A row in doubt changes nothing. If it may mean a fixture of this feed, betting on that stops. */
  async #holdMatch(match: Match, pair: Pair, context: FeedContext) {
    const { fixture, doubt } = pair;
    const finding = unsure(doubt?.text ?? "");
    const isOwn = fixture?.feed?.name === context.name && !isOver(fixture);
    if (!isOwn || match.start === undefined) {
      const matters = this.#isSoon(match, context.now) || (fixture !== undefined && !isOver(fixture));
      return { fixture: undefined, finding: matters ? finding : {} };
    }
    if (fixture.control === "hand") return { fixture, finding: {} };
    const followed = this.#followerOf(fixture);
    await importMatch(match, match.start, pair, followed, context);
    await followed.setStop(fixture, finding.stop);
    return { fixture, finding };
  }

  #isSoon({ start, result, live, faults }: Match, now: number): boolean {
    const isToCome = (result ?? live ?? faults?.[0]) === undefined;
    return isToCome && start !== undefined && start.at > now && start.at <= now + this.#options.aheadMs;
  }

  #followerOf({ id }: Fixture): FollowedMatch {
    const followed = this.#followed.get(id) ?? new FollowedMatch(this.#commands);
    this.#followed.set(id, followed);
    return followed;
  }
}

/** Whether the book has had a newer answer of the source. */
function isOlder({ updatedAt = Infinity }: Match, { feed }: Fixture, name: string): boolean {
  return feed?.name === name && feed.updatedAt !== undefined && updatedAt < Date.parse(feed.updatedAt);
}

function isPending(fixture: Fixture): boolean {
  return !isOver(fixture) && fixture.state !== "postponed";
}

/** A match that waits for a person costs no quota, once it is three days old. */
function needsAnswers({ waiting }: Finding, { startsAt }: Fixture, now: number): boolean {
  return waiting === undefined || now - Date.parse(startsAt) < 3 * 86_400_000;
}
