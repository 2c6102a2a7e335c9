// Messages from nodes over the WebSocket. The encoders take their types from here, and OpenAPI its description.
import { type Static, type TProperties, Type } from "typebox";
import { BetAnswer, BetDetailAnswer, PlacedAnswer, WaitingAnswer } from "../features/bets/schemas.ts";
import { ClusterAnswer, ClusterFiguresAnswer } from "../features/cluster/schemas.ts";
import { FixtureAnswer } from "../features/fixtures/schemas.ts";
import { GameAnswer, OutcomeAnswer, resultFields } from "../features/games/schemas.ts";
import { BookAnswer } from "../features/house/schemas.ts";
import { MultipleAnswer } from "../features/multiples/schemas.ts";
import { PaymentAnswer } from "../features/payments/schemas.ts";
import {
  Balance,
  BetStatus,
  closed,
  Count,
  Id,
  Index,
  orNull,
  OutcomeKey,
  Time,
  UserId,
} from "../contract/scalars.ts";
import { Games, watchFields } from "./socket-messages.ts";

const requestId = Type.String({ description: "The idempotency key of the request" });
const replay = Type.Optional(
  Type.Literal(true, { description: "It happened before the stream was resumed" }),
);
const logged = { index: Index, replay };
const gameMoved = { ...logged, gameId: Id, version: Count };
const money = { balance: Balance, openStake: Count, seq: Count };
const soldBet = Type.Optional(Type.Integer({ description: "The bet, if the request is its cash-out" }));
const { key, odds, cap, staked, decided } = OutcomeAnswer.properties;
const { priceVersion, pricedBy, pricesOutOfDate, reason, stopCause } = GameAnswer.properties;
const { house, escrow, exposure, debts } = BookAnswer.properties;
const { leader, term, nodes } = ClusterAnswer.properties;

export const SERVER_MESSAGES = [
  message("welcome", "The first message of a connection", {
    nodeId: Type.String(),
    bookId: Type.Optional(Type.String()),
    index: Index,
    serverTime: Time,
  }),
  message("error", "The node refuses a message, other than a bet with a valid `requestId`", {
    code: Type.String(),
    detail: Type.String(),
    requestId: Type.Optional(requestId),
  }),
  message("pong", "All that was sent before the ping is answered", {}),
  message("authenticated", "The personal stream begins", {
    userId: UserId,
    role: Type.String(),
    index: Index,
  }),
  message("authExpired", "The token has expired or was revoked. Send a new one", {}),
  message("subscribed", "The public stream begins", { games: Games, index: Index }),
  message("unsubscribed", "The public stream has ended", {}),
  message("watching", "What the connection watches from now on", watchFields),

  message(
    "snapshot",
    "The games of a subscription. A large one travels in fragments as you read it, and your WebSocket " +
      "joins them. Its games can then be newer than its `index`: drop later messages whose `version` " +
      "you already have. An empty one, after `show` or `snapshot: false`, means that you must read your " +
      "lists again",
    { ...logged, games: Type.Array(GameAnswer) },
  ),
  message("games", "The markets that a show names for the first time, or a shown game with new times", {
    ...logged,
    games: Type.Array(GameAnswer),
  }),
  message(
    "prices",
    "The odds of shown markets, once a second if any moved. Prices that are due go in front of a " +
      "later message, such as a suspension",
    {
      ...logged,
      games: Type.Array(
        Type.Array(orNull(Type.Number()), {
          minItems: 2,
          description: "The game's id, its version, and then the odds of each outcome",
        }),
      ),
    },
  ),
  message("gameCreated", "A new game", { ...logged, game: orNull(GameAnswer) }),
  message(
    "oddsChanged",
    "A game has new odds. Those of one game are merged into at most 20 messages a second. A quoted " +
      "game adds `priceVersion`. A live market can add `pricedBy`, `pricesOutOfDate` and an outcome's " +
      "`decided`",
    {
      ...gameMoved,
      outcomes: Type.Array(closed({ key, odds, cap, staked, decided })),
      totalStaked: Count,
      priceVersion,
      pricedBy,
      pricesOutOfDate,
    },
  ),
  message("gameSuspended", "A game takes no bets for now", { ...gameMoved, reason, stopCause }),
  message("gameResumed", "A game takes bets again", gameMoved),
  message("gameClosed", "A game waits for its result", gameMoved),
  message("gameVoided", "All stakes of a game go back", gameMoved),
  message("gameSettled", "A result, or its correction", { ...gameMoved, ...resultFields }),
  message("outcomeWithdrawn", "An outcome cannot win any more, such as a non-runner", {
    ...gameMoved,
    outcome: OutcomeKey,
  }),
  message(
    "fixtureChanged",
    "A fixture is new, or has other times, names, facts, stops, a model or a live score. It also " +
      "comes when `reschedule` has opened one of its markets again. Every subscriber gets it. After new " +
      "names, read the fixture's markets again",
    {
      ...logged,
      fixture: Type.Optional(FixtureAnswer),
    },
  ),

  message(
    "personalSnapshot",
    "Your money and open bets, instead of a replay. It also replaces the `betSettled` messages of a " +
      "settlement with more than 2 000 of your bets. `GET /api/bets` lists all bets",
    {
      ...logged,
      ...money,
      openBets: Type.Array(BetDetailAnswer, { description: "The newest 1000" }),
      waiting: Type.Array(closed({ requestId, ...WaitingAnswer.properties.waiting.properties })),
      openMultiples: Type.Optional(Type.Array(MultipleAnswer, { description: "The newest 1000" })),
      waitingMultiples: Type.Optional(Type.Array(closed({ requestId, decideAt: Time }))),
    },
  ),
  message("betConfirmed", "Your bet is accepted. The game and the balance are those right after it", {
    ...logged,
    requestId: Type.Optional(requestId),
    bet: BetAnswer,
    game: orNull(PlacedAnswer.properties.game),
    balance: Balance,
    seq: Count,
  }),
  Type.Object(
    {
      type: Type.Literal("betRejected"),
      index: Type.Optional(Index),
      replay,
      requestId,
      betId: soldBet,
      code: Type.String(),
      detail: Type.String(),
      retryAfter: Type.Optional(Type.Number({ description: "Seconds after which a retry may help" })),
    },
    {
      description:
        "Your bet, accumulator or cash-out is refused. It also has the fields of that code's problem",
      additionalProperties: true,
    },
  ),
  message(
    "betWaiting",
    "Your bet, accumulator or cash-out in play waits for its decision. For a bet or accumulator, " +
      "`betConfirmed`, `multipleConfirmed` or `betRejected` follows with the same `requestId`, also in " +
      "a resumed stream",
    {
      ...logged,
      requestId,
      betId: soldBet,
      decideAt: Time,
    },
  ),
  message(
    "betSettled",
    "Your bet after a result, a correction, a void or a cash-out. It stays `open` after a partial cash-out, " +
      "and is so again if its cash-out was voided",
    {
      ...logged,
      bet: BetAnswer,
    },
  ),
  message("multipleConfirmed", "Your accumulator is accepted", {
    ...logged,
    requestId: Type.Optional(requestId),
    multiple: MultipleAnswer,
  }),
  message("multipleSettled", "Your accumulator has another status or payout", {
    ...logged,
    requestId: Type.Optional(requestId),
    multiple: MultipleAnswer,
  }),
  message(
    "balanceChanged",
    "Your money has changed. A lost bet advances `seq` here, although it has no posting. So `seq` can " +
      "be above that of `GET /api/balance`",
    { ...logged, ...money, cause: Type.String() },
  ),
  message(
    "paymentChanged",
    "Your payment has changed. Cashiers and admins get those of everybody, without a replay. A " +
      "`cashier` key gets nothing about its admin's account, and no withdrawal that is hidden from it",
    {
      ...logged,
      payment: PaymentAnswer,
    },
  ),

  message("bookChanged", "The house's money, to admins and traders", {
    index: Index,
    house,
    escrow,
    exposure,
    debts,
  }),
  message(
    "betsTaken",
    "The newest 20 bets since the last message, at most five times a second, to admins and traders " +
      "who watch them. `ended` has at most the newest 40",
    {
      index: Index,
      bets: Type.Array(closed({ ...BetAnswer.properties, userId: UserId })),
      left: Type.Integer({ description: "How many bets had no room in this message" }),
      ended: Type.Array(closed({ id: Id, status: BetStatus }), {
        description: "Voided or cashed out one by one, or back from a cash-out",
      }),
    },
  ),
  message(
    "clusterChanged",
    "The leader and the nodes: to all when a role changes, after `welcome` while there is no leader, " +
      "and every second to those who watch the cluster",
    { leader, term, nodes },
  ),
  message(
    "clusterFigures",
    "Queues and commit times as in `GET /api/cluster/figures`, every second, to operators and admins " +
      "who watch them",
    ClusterFiguresAnswer.properties,
  ),
] as const;

/** Any message that a node sends over the WebSocket. */
export type ServerMessage = Static<(typeof SERVER_MESSAGES)[number]>;

/** JSON leaves out what is undefined, so an encoder may give that for an optional field. */
export type Encodable<Value> = Value extends readonly (infer Item)[]
  ? readonly Encodable<Item>[]
  : Value extends object
    ? {
        [Field in keyof Value]:
          | Encodable<Value[Field]>
          | (object extends Pick<Value, Field> ? undefined : never);
      }
    : Value;

function message<const Name extends string, Fields extends TProperties>(
  type: Name,
  description: string,
  fields: Fields,
) {
  return closed({ type: Type.Literal(type), ...fields }, { description });
}
