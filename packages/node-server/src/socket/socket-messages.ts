// Messages from clients over the WebSocket. server-messages.ts has those from nodes.
import type { FieldError } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { betFields } from "../features/bets/schemas.ts";
import { Amount, closed, Id, IdempotencyKey, Index, UserId } from "../contract/scalars.ts";
import { compileGuard } from "../contract/validation.ts";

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

const Authenticate = closed(
  {
    type: Type.Literal("authenticate"),
    token: Type.String(),
    from: Type.Optional(Index),
  },
  {
    description:
      "Starts the personal stream. The node responds with `authenticated`, and sends `authExpired` when the " +
      "token ends. With `from`, it replays what came after that index, or sends `personalSnapshot`",
  },
);
const Subscribe = closed(
  {
    type: Type.Literal("subscribe"),
    games: Games,
    from: Type.Optional(Index),
    snapshot: Type.Optional(Type.Boolean()),
  },
  {
    description:
      "Starts the public stream. The node responds with `subscribed`, and then sends `snapshot`, or replays what " +
      "came after `from`. The snapshot of `open` has the open, suspended and closed games, and that of " +
      "`all` every game of the book. `open` and `all` both bring the later messages of all games. With " +
      "`snapshot: false`, every snapshot is empty",
  },
);
const Show = closed(
  {
    type: Type.Literal("show"),
    games: Type.Array(Id, { maxItems: GAMES_MAX }),
    inFull: Type.Optional(Type.Array(Id, { maxItems: IN_FULL_MAX })),
    held: Type.Optional(Type.Array(Type.Tuple([Id, Index]), { maxItems: HELD_MAX })),
    from: Type.Optional(Index),
  },
  {
    description:
      "Names the markets that a page shows, in place of any earlier `show` or subscription. The node " +
      "responds with `games` for those that are newly named, and leaves out unknown ids. Their odds then come " +
      "as `prices`, and as `oddsChanged` for the markets `inFull`. Other changes of these markets and of " +
      "their fixtures come at once, and so do new markets of those fixtures. Changes of other fixtures, of " +
      "games without a fixture (but not their odds) and withdrawn outcomes come within a second. `held` " +
      "has the id and version of markets that the page has read. A held market that is still at that " +
      "version is left out of the response, unless it is `inFull`. `from` is the `Book-Index` at which the " +
      "page has read its lists, and counts only in a `show` that replaces no other. The node then replays " +
      "the new markets of the page's fixtures and what comes within a second, or sends an empty `snapshot`",
  },
);
const Unsubscribe = closed(
  { type: Type.Literal("unsubscribe") },
  {
    description: "Ends the public stream. The node responds with `unsubscribed`",
  },
);
const Ping = closed(
  { type: Type.Literal("ping") },
  {
    description: "Asks for a `pong`",
  },
);
const PlaceBet = closed(
  { type: Type.Literal("placeBet"), requestId: IdempotencyKey, ...betFields },
  {
    description:
      "Places a bet as `POST /api/bets` does. The node responds with `betConfirmed`, `betRejected` or " +
      "`betWaiting`. `requestId` is the idempotency key, which is shared with REST",
  },
);

export const watchFields = {
  bets: Type.Optional(closed({ minStake: Type.Optional(Amount), userId: Type.Optional(UserId) })),
  cluster: Type.Optional(Type.Literal(true)),
};
const Watch = closed(
  { type: Type.Literal("watch"), ...watchFields },
  {
    description:
      "Asks for `betsTaken` (traders and admins) and `clusterFigures` (operators and admins), in " +
      "place of an earlier `watch`. The node responds with `watching`. A watch pauses while the connection " +
      "has no valid token",
  },
);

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
