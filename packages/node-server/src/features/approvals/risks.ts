// When a route with `secondPerson: "ifRisky"` needs two admins. docs/security/two-admins.md has the same list,
// and docs/security/threat-model.md what stays open.
import {
  type Book,
  gameId,
  type GameView,
  loosensTerms,
  type RulesChange,
  type UnixMillis,
  type UserId,
} from "@quorumbook/betting-core";
import { loosensProfitLimits, withFigures } from "@quorumbook/betting-core/internal";
import { invalidField } from "../../contract/invalid-field.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import { GUARDED_ACTIONS, type GuardedAction, type RequestOf } from "../../contract/route.ts";
import { refused } from "../../http/route-steps.ts";
import { fixtureCommand } from "../fixtures/fixture-command.ts";
import type { FixtureRequest } from "../fixtures/schemas.ts";
import { freezeAnswers } from "../freezes/freeze-answers.ts";
import { withPricing } from "../games/game-command.ts";
import { gameNotFound } from "../games/game-now.ts";
import { weakeningOf } from "../guards/weakening.ts";
import type { Declared, Declaring } from "./declared.ts";
import { hasRaisedMarket, isRaised, limitOf } from "../../security/approval-limits.ts";
import { openingRisk, priceRisk } from "./price-risks.ts";

/** For each word of the setting, the reason why it makes the request need two admins. */
export type Risks = { readonly [Action in GuardedAction]?: string | false | undefined };

export interface Situation {
  readonly book: Book;
  readonly now: UnixMillis;
  readonly actor: UserId;
}

type RisksByRoute = {
  readonly [Name in Declaring<{ secondPerson: "ifRisky" }>]: (
    request: RequestOf<Declared[Name]>,
    situation: Situation,
  ) => Risks;
};

const PAYMENT_RULES = [
  "payments",
  "allowance",
  "holdSaleGains",
  "pendingMoney",
  "reviewGains",
  "reviewProfit",
  "payoutsByClaim",
  "finalWithdrawals",
];
const HIGH_LIMIT = "A limit is above the default.";
const OLD_PRICES = "Old prices would return to a market whose limit is above the default.";

export const RISKS: RisksByRoute = {
  "PUT /api/admin/rules": ({ body }, { book }) => ({
    payments: PAYMENT_RULES.some((rule) => rule in body) && "The rules of payments change.",
    settle: "confirmResults" in body && "Who confirms results changes.",
    bankroll: "The rules change.",
    ...(loosensProfitLimits(
      book.rules(),
      withFigures(body as Pick<RulesChange, "reviewProfit" | "payments">, book.rules().currency),
    ) && underEveryWord("More profit could leave without a review.")),
    ...("linkAccounts" in body &&
      !body.linkAccounts &&
      book.rules().linkAccounts === true &&
      underEveryWord("An exclusion would stop reaching a person's new accounts.")),
  }),
  "PUT /api/admin/guards": ({ body }, { book }) => underEveryWord(weakeningOf(book.guards(), body)),
  "PUT /api/admin/users/:id/terms"({ params, body }, { book }) {
    const { shareBp, risk } = book.rules();
    const isLooser = loosensTerms(book.terms(params.id as UserId), body, shareBp, risk !== undefined);
    return { bankroll: isLooser && "The customer may stake more." };
  },
  "POST /api/admin/gains/approve"({ body: { userIds, upTo } }, { book, actor }) {
    // Otherwise it would cover a cash-out that comes between this test and the command.
    if (upTo > book.index) throw invalidField("/upTo", "must be the log index of an earlier entry");
    if (book.gains.hasUnusual(userIds as UserId[], upTo))
      return { bankroll: "An unusual gain would be paid." };
    const isOwn = book.gains.mayHaveCaused(actor, userIds as UserId[], upTo);
    return { bankroll: isOwn && "Whoever asks may have had a hand in the prices behind these gains." };
  },
  "POST /api/admin/reviews/approve"({ body: { reviews } }, { book }) {
    // Otherwise the first admin could name a withdrawal or a profit that is yet to come.
    if (reviews.some(({ paymentId, profit }) => book.reviews.withdrawal(paymentId)?.profit !== profit))
      throw refused({ code: "review_changed" });
    return underEveryWord("Every review of profit takes two admins.");
  },
  "POST /api/admin/users/:id/credit": () => underEveryWord("A customer would get the house's money."),
  "POST /api/admin/users/:id/reverse-credit": () => underEveryWord("A customer would lose credited money."),
  "POST /api/admin/users/:id/lift-break": () => underEveryWord("An exclusion would end early."),
  "POST /api/admin/freezes/:id/unfreeze"({ params }, { book }) {
    // The inbox shows this request in place of the freeze, so it must say which one it is.
    const { text = "" } = freezeAnswers(book).find(({ id }) => id === params.id) ?? {};
    return underEveryWord(`Frozen bets and money would move again. ${text}`.trim());
  },
  "POST /api/admin/users/:id/unlink": () =>
    underEveryWord("The exclusions and limits of one account would stop holding for the other."),
  // A claim moves no money. But a reference would tell the other admin that it is too late to decline.
  "POST /api/admin/payments/:id/claim"({ params: { id }, body }, { book }) {
    if (body.providerReference === undefined) return {};
    const payment = book.payment(id);
    if (payment === undefined) throw refused({ code: "payment_not_found", paymentId: id });
    return underEveryWord(payment.underReview && "A withdrawal under review would count as sent.");
  },
  "POST /api/games"({ body }, { book }) {
    const game = withPricing(body, book.rules());
    return {
      settle: game.draw !== undefined && "Whoever has all seeds of a draw settles it.",
      bankroll: isRaised(book, game.pricing) ? HIGH_LIMIT : openingRisk(game),
    };
  },
  "POST /api/fixtures": ({ body, query }, situation) => ({
    settle: firstOf(
      body.fixtures,
      (fixture) => numbersRisk(fixture, situation) ?? tieRisk(fixture, situation),
    ),
    bankroll: firstOf(body.fixtures, (fixture) => importRisk(fixture, query.prices === "update", situation)),
  }),
  "PUT /api/games/:id/limit": ({ params, body }, { book }) => ({
    bankroll: isRaised(book, body) && body.marginMax > limitOfGame(book, params.id) && HIGH_LIMIT,
  }),
  // Markets that come later get the limit too, so it is never just a lower one.
  "PUT /api/fixtures/:id/limit": ({ body }, { book }) => ({ bankroll: isRaised(book, body) && HIGH_LIMIT }),
  "PUT /api/games/:id/prices": ({ params, body }, { book, now }) => ({
    bankroll: priceRisk(book, knownGame(book, params.id).id, body.odds, now),
  }),
  "PUT /api/prices": ({ body }, { book, now }) => ({
    bankroll: firstOf(body.prices, (prices) => priceRisk(book, prices.gameId, prices.odds, now)),
  }),
  "PUT /api/fixtures/:id/model": ({ params, body }, { book }) => ({
    bankroll:
      (body?.from ?? body?.expectedGoals) !== undefined &&
      isRaisedFixture(book, params.id) &&
      "The model would price markets whose limit is above the default.",
  }),
  "POST /api/games/:id/resume": ({ params, body }, { book }) => ({
    bankroll: body.keepPrices === true && isRaised(book, knownGame(book, params.id).pricing) && OLD_PRICES,
  }),
  "POST /api/fixtures/:id/resume": ({ params, body }, { book }) => ({
    bankroll: body.keepPrices === true && isRaisedFixture(book, params.id) && OLD_PRICES,
  }),
  "POST /api/games/:id/reschedule"({ params }, { book }) {
    const game = knownGame(book, params.id);
    if (game.status === "closed") return { bankroll: "A closed game would take bets again." };
    return { bankroll: isRaised(book, game.pricing) && "The game's limit is above the default." };
  },
  "POST /api/fixtures/:id/start": () => ({
    void: "Bets after this start become void.",
    settle: "The start decides which bets a result pays.",
  }),
  "POST /api/teams/:id/join": ({ params, body }, { book }) => ({
    settle: `${body.name ?? teamName(book, body.otherId)} would be ${teamName(book, params.id)}, and its results would settle that team's matches.`,
  }),
  "POST /api/teams/:id/part": ({ params }, { book }) => ({
    bankroll: `${teamName(book, params.id)} would be two teams, and picks on them could be combined.`,
  }),
  // A new competition of its own needs nobody else, because any import can bring one.
  "PUT /api/competitions"({ body: { sport = "football", name, sameAs } }, { book }) {
    const isJoined = book.competitionOf(sport, name)?.aliases !== undefined;
    const into = book.competition(sameAs ?? 0)?.name ?? `competition ${sameAs}`;
    return {
      settle: sameAs !== undefined && `${name} would be ${into}, and its results would settle those matches.`,
      bankroll: isJoined && `${name} would leave its competition, and picks in the two could be combined.`,
    };
  },
  "PATCH /api/fixtures/:id": ({ body }) => ({
    settle: body.participants !== undefined && "Other names change whom a result pays.",
  }),
};

/** The protection of a customer or a guard takes two admins wherever anything does. */
function underEveryWord(reason: string | undefined): Risks {
  return Object.fromEntries(GUARDED_ACTIONS.map((action) => [action, reason]));
}

/** An unknown game is refused here, because two admins may open it before the command reaches the book. */
function knownGame(book: Book, id: number): GameView {
  const game = book.game(gameId(id));
  if (game === undefined) throw gameNotFound(id);
  return game;
}

function isRaisedFixture(book: Book, fixtureId: number): boolean {
  if (book.fixture(fixtureId) === undefined) throw refused({ code: "fixture_not_found", fixtureId });
  return hasRaisedMarket(book, fixtureId);
}

function teamName(book: Book, id = 0): string {
  return book.team(id)?.name ?? `team ${id}`;
}

function limitOfGame(book: Book, id: number): number {
  return limitOf(book.game(gameId(id))?.pricing);
}

/** People enter the result of a race by card numbers. */
function numbersRisk({ ref, numbers }: FixtureRequest, { book }: Situation): string | undefined {
  const known = numbers && book.fixture(ref);
  if (known === undefined || known.state === "final") return undefined;
  const before = known.numbers ?? known.participants.map((_, at) => at + 1);
  return numbers?.join() === before.join()
    ? undefined
    : `${ref}: Other card numbers change whom a result pays.`;
}

function tieRisk({ ref, tie }: FixtureRequest, { book }: Situation): string | undefined {
  const known = tie && book.fixture(ref);
  if (known === undefined || known.state === "final") return undefined;
  const isSame = (["ref", "leg", "bestOf"] as const).every((field) => tie?.[field] === known.tie?.[field]);
  return isSame ? undefined : `${ref}: Another tie changes whom a result pays.`;
}

function importRisk(
  fixture: FixtureRequest,
  updatePrices: boolean,
  situation: Situation,
): string | undefined {
  const { book } = situation;
  const known = book.fixture(fixture.ref);
  const ofMarkets = firstOf(fixture.markets ?? [], (market) =>
    isRaised(book, market.pricing) ? HIGH_LIMIT : openingRisk(market),
  );
  const isKnownRaised = known !== undefined && hasRaisedMarket(book, known.id);
  const reason = isKnownRaised ? "The fixture changes, and its limit is above the default." : ofMarkets;
  if (reason === undefined) return undefined;
  // The ref of a fixture that lapses can name a new one by the time that this item reaches the book.
  const mayBeNew = ofMarkets !== undefined && (known?.state === "postponed" || known?.state === "abandoned");
  const hasMarkets = known !== undefined && known.gameIds.length > 0;
  if (hasMarkets && !mayBeNew && staysTheSame(fixture, updatePrices, situation)) return undefined;
  return `${fixture.ref}: ${reason}`;
}

/**
 * A file that was approved can be imported again without a second admin. The book may ignore parts of a feed's import
 * now and take them a moment later, so the import must change nothing without its `feed` either.
 */
function staysTheSame(
  fixture: FixtureRequest,
  updatePrices: boolean,
  { book, now, actor }: Situation,
): boolean {
  try {
    const command = { ...fixtureCommand(fixture, actor, true), ...(updatePrices && { updatePrices }) };
    const { feed, ...byHand } = command;
    return (feed === undefined ? [command] : [command, byHand]).every((each) => {
      const outcome = book.previewFixtures(now)(each);
      return outcome.status === "accepted" && outcome.result === "same";
    });
  } catch (error) {
    if (error instanceof ProblemError) return false;
    throw error;
  }
}

function firstOf<Item>(
  items: readonly Item[],
  riskOf: (item: Item) => string | undefined,
): string | undefined {
  for (const item of items) {
    const reason = riskOf(item);
    if (reason !== undefined) return reason;
  }
  return undefined;
}
