// All that protects now. It follows from the inbox and the feeds' reports, so no digest or snapshot has it.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { awaitsPerson, isDeclined, isKept } from "../feeds/awaits-person.ts";
import type { FeedProposal } from "../feeds/feeds-table.ts";
import { matchesDeciding } from "../fixtures/deciding-matches.ts";
import type { Protecting, Protection, Stops } from "../inbox/protection.ts";
import { MoneyIndex, type Waiting } from "./money-index.ts";
import { gamesStoppedBy } from "./stopped-markets.ts";

/** A proposal ends when its match gets what it proposes, so that is tested at each use. */
interface Source extends Protecting {
  readonly proposal?: FeedProposal;
  readonly isKept?: boolean;
}

interface Built {
  readonly all: readonly Source[];
  readonly games: ReadonlySet<number>;
  /** Each source has only its stops of that fixture here. */
  readonly byFixture: ReadonlyMap<number, readonly Source[]>;
}

export class ProtectionIndex {
  readonly money: MoneyIndex;
  readonly #state: BookState;
  #built: Built | undefined;

  constructor(state: BookState) {
    this.#state = state;
    this.money = new MoneyIndex(state, () => this.#waiting());
  }

  /** Call it after each change of a request or a feed's report. */
  forget(): void {
    this.#built = undefined;
    this.money.forget();
  }

  /** A book before version 9 lists the proposals too, although none of its rules reads them. */
  all(): Protecting[] {
    return (this.#built ??= build(this.#state)).all.filter((source) => this.#lasts(source));
  }

  /** Whether the game must take no bets. Every bet asks this. */
  stops(game: GameRecord): boolean {
    const state = this.#state;
    if (state.version < SINCE.protections) return false;
    const { games, byFixture } = (this.#built ??= build(state));
    if (games.size + byFixture.size === 0) return false;
    const { id } = game.text;
    return (
      games.has(id) ||
      matchesDeciding(state, game).some((fixtureId) =>
        byFixture
          .get(fixtureId)
          ?.some((source) => this.#lasts(source) && gamesStoppedBy(state, source.protection).includes(id)),
      )
    );
  }

  #waiting(): Waiting {
    const all = (this.#built ??= build(this.#state)).all.map(({ protection }) => protection);
    const starts = all.flatMap(({ realStarts = [] }) => realStarts);
    const named = all.flatMap(({ corrections = [], voidedSpans = [] }) => [...corrections, ...voidedSpans]);
    const fixtureIds = new Set([...starts, ...named].flatMap(({ fixtureId }) => fixtureId ?? []));
    return { all: this.all(), fixtureIds, times: starts.map(({ startsAt }) => startsAt) };
  }

  #lasts({ proposal, isKept: kept }: Source): boolean {
    return proposal === undefined || awaitsPerson(this.#state, proposal, kept);
  }
}

function build({ approvals, feeds, version }: BookState): Built {
  const requests = [...approvals.entries()].flatMap(([, { id, protects }]): Source[] =>
    protects === undefined ? [] : [{ by: { requestId: id }, protection: protects }],
  );
  const proposals = [...feeds.entries()].flatMap(([, feed]) =>
    (feed.proposals ?? [])
      .filter((proposal) => !isDeclined(feed, proposal))
      .map((proposal): Source => {
        const by = { feed: feed.name, fixtureId: proposal.fixtureId };
        return { by, protection: protectionOf(proposal, version), proposal, isKept: isKept(feed, proposal) };
      }),
  );
  const all = [...requests, ...proposals];
  const byFixture = new Map<number, Source[]>();
  for (const source of all) {
    const add = (fixtureId: number, protection: Stops): void =>
      void byFixture.set(fixtureId, [...(byFixture.get(fixtureId) ?? []), { ...source, protection }]);
    for (const result of source.protection.results ?? []) add(result.fixtureId, { results: [result] });
    for (const start of source.protection.starts ?? []) add(start.fixtureId, { starts: [start] });
  }
  const games = new Set(all.flatMap(({ protection }) => protection.games ?? []));
  return { all, games, byFixture };
}

function protectionOf({ kind, fixtureId, facts, startsAt }: FeedProposal, version: number): Protection {
  if (kind === "start") {
    if (startsAt === undefined) return {};
    const starts = [{ fixtureId, startsAt }];
    return { starts, ...(version >= SINCE.holds && { realStarts: starts }) };
  }
  if (facts === undefined) return {};
  const results = [{ fixtureId, facts }];
  if (kind === "result") return { results };
  const isLast = facts.state === "final" || facts.state === "abandoned";
  return { ...(isLast && { results }), corrections: results };
}
