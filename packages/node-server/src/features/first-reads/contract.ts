// What a page reads when it opens. Each answer joins those of other routes, at one log index.
import { Type } from "typebox";
import { Consistency, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, pageOf, Time } from "../../contract/scalars.ts";
import { BalanceAnswer, LimitsAnswer } from "../accounts/schemas.ts";
import { BetsPage } from "../bets/schemas.ts";
import { FixtureAnswer } from "../fixtures/schemas.ts";
import { GamesPage } from "../games/schemas.ts";
import { RulesAnswer } from "../house/schemas.ts";
import { MultipleAnswer } from "../multiples/schemas.ts";
import { OFFER_ROUTES } from "../offer/contract.ts";

const OFFER = OFFER_ROUTES["GET /api/offer"];
const pages = { bets: BetsPage, multiples: pageOf(MultipleAnswer) };

export const FIRST_READ_ROUTES = {
  "GET /api/first-screen": {
    summary: "The rules, the outline of the offer, and the matches and games that a list begins with",
    description:
      "`rules` is the response of `GET /api/rules`, and `offer` that of `GET /api/offer`. `fixtures` has the " +
      "first 40 matches of a list that is grouped by day, sport and competition. `games` has the first " +
      "page of `GET /api/games?standalone=true&limit=200` for each of two statuses.",
    query: closed({
      resultsFrom: OFFER.query.properties.resultsFrom,
      today: Type.Optional(
        Type.With(Time, { description: "The reader's last midnight. By default, days are those of UTC" }),
      ),
      consistency: Consistency,
    }),
    answer: closed({
      rules: RulesAnswer,
      offer: OFFER.answer,
      fixtures: Type.Array(FixtureAnswer),
      games: closed({ open: GamesPage, suspended: GamesPage }),
    }),
    access: "anyone",
    shared: true,
  },
  "GET /api/account": {
    summary: "Your balance, limits and newest bets",
    description:
      "The fields are the responses of `GET /api/balance`, `GET /api/limits?remaining=true`, " +
      "`GET /api/bets` and `GET /api/multiples`. In a book that archives early, these two pages may end " +
      "after the last two days. Then `open` has the first pages of both with `status=open`.",
    query: ReadQuery,
    answer: closed({
      balance: BalanceAnswer,
      limits: LimitsAnswer,
      ...pages,
      open: Type.Optional(closed(pages)),
    }),
    access: "user",
    scopes: ["bets", "read"],
  },
} as const satisfies Routes;
