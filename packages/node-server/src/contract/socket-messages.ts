// Messages from clients over the WebSocket. server-messages.ts has those from nodes.
import type { FieldError } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { betFields } from "../features/bets/schemas.ts";
import { Amount, closed, Id, IdempotencyKey, Index, UserId } from "./scalars.ts";
import { compileGuard } from "./validation.ts";

/** For more games, a client subscribes to "all". */
const GAMES_MAX = 1_000;
/** This is more markets than a slip holds. */
const IN_FULL_MAX = 100;
const HELD_MAX = 100;

export const Games = Type.Union([
  Type.Literal("all"),
  Type.Literal("open"),
  Type.Array(Id, { maxItems: GAMES_MAX }),
]);

const Authenticate = closed({
  type: Type.Literal("authenticate"),
  token: Type.String(),
  from: Type.Optional(Index),
});
const Subscribe = closed({
  type: Type.Literal("subscribe"),
  games: Games,
  from: Type.Optional(Index),
  snapshot: Type.Optional(Type.Boolean()),
});
/** Names the markets that a page shows. It replaces the subscription. */
const Show = closed({
  type: Type.Literal("show"),
  games: Type.Array(Id, { maxItems: GAMES_MAX }),
  inFull: Type.Optional(Type.Array(Id, { maxItems: IN_FULL_MAX })),
  /** Each pair is the id of a market that the page has read, and the version that it holds. */
  held: Type.Optional(Type.Array(Type.Tuple([Id, Index]), { maxItems: HELD_MAX })),
  from: Type.Optional(Index),
});
const Unsubscribe = closed({ type: Type.Literal("unsubscribe") });
const Ping = closed({ type: Type.Literal("ping") });
const PlaceBet = closed({ type: Type.Literal("placeBet"), requestId: IdempotencyKey, ...betFields });

export const watchFields = {
  bets: Type.Optional(closed({ minStake: Type.Optional(Amount), userId: Type.Optional(UserId) })),
  cluster: Type.Optional(Type.Literal(true)),
};
/** A watch replaces the previous one. */
const Watch = closed({ type: Type.Literal("watch"), ...watchFields });

export const CLIENT_MESSAGES = {
  authenticate: compileGuard(Authenticate),
  subscribe: compileGuard(Subscribe),
  show: compileGuard(Show),
  unsubscribe: compileGuard(Unsubscribe),
  ping: compileGuard(Ping),
  placeBet: compileGuard(PlaceBet),
  watch: compileGuard(Watch),
} as const;

export type AuthenticateMessage = Type.Static<typeof Authenticate>;
export type SubscribeMessage = Type.Static<typeof Subscribe>;
export type ShowMessage = Type.Static<typeof Show>;
export type PlaceBetMessage = Type.Static<typeof PlaceBet>;
export type WatchMessage = Type.Static<typeof Watch>;
export type ClientMessage =
  | AuthenticateMessage
  | SubscribeMessage
  | ShowMessage
  | Type.Static<typeof Unsubscribe>
  | Type.Static<typeof Ping>
  | PlaceBetMessage
  | WatchMessage;

const isRequestId = compileGuard(IdempotencyKey);

export type ParsedMessage =
  | { readonly message: ClientMessage }
  | {
      readonly detail: string;
      readonly requestId?: string;
      readonly isBet: boolean;
      /** These are the fields at fault, if the message had a known type. */
      readonly errors?: readonly FieldError[];
    };

/** Returns the valid message, or what is wrong with it. */
export function parseClientMessage(text: string): ParsedMessage {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return { detail: "The message is not JSON.", isBet: false };
  }
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    return { detail: "The message is not a JSON object.", isBet: false };
  }
  const { type, requestId } = value as { type?: unknown; requestId?: unknown };
  const isKnown = typeof type === "string" && Object.hasOwn(CLIENT_MESSAGES, type);
  const guard = isKnown ? CLIENT_MESSAGES[type as keyof typeof CLIENT_MESSAGES] : undefined;
  if (guard?.accepts(value) === true) return { message: value };
  const named = isRequestId.accepts(requestId) ? { requestId } : {};
  if (guard === undefined) return { detail: "The message has no known type.", isBet: false, ...named };
  const errors = guard.errors(value);
  const [first] = errors;
  return {
    detail: `${first?.path ?? ""} ${first?.message ?? ""}`.trim(),
    errors,
    isBet: type === "placeBet",
    ...named,
  };
}
