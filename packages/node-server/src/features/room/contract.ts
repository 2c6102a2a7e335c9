// What a room's screens show, and how a guest who is broke keeps playing. Any other book responds with `not_found`.
import { Type } from "typebox";
import { Consistency, EmptyBody } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { Balance, closed, Count, Id, orNull, UserId } from "../../contract/scalars.ts";

const guest = { userId: UserId, name: Type.String() };
const result = Type.With(Balance, { description: "Payouts minus stakes. Refills do not count" });
const RankedGuest = closed({ ...guest, rank: Id, result });
export type RankedGuest = Type.Static<typeof RankedGuest>;

export const ROOM_ROUTES = {
  "GET /api/room": {
    summary: "A room's newest game, guests and leaderboard",
    description:
      "Staff, simulated customers and removed guests are left out. A guest has a rank once one of their bets is decided.",
    query: closed({ gameId: Type.Optional(Id), consistency: Consistency }),
    answer: closed({
      newestGameId: orNull(Id),
      guests: Type.Array(closed(guest), { description: "Newest first. Only an admin gets them" }),
      ranked: Type.With(Count, { description: "How many guests have a rank" }),
      leaderboard: Type.Array(RankedGuest, { description: "The first ten" }),
      ranking: Type.Optional(
        Type.Array(RankedGuest, { description: "The whole leaderboard. Only an admin gets it" }),
      ),
      backers: Type.Optional(
        Type.Array(Count, {
          description:
            "How many guests have bet on each outcome of the game `gameId`. Only an admin gets them",
        }),
      ),
      own: orNull(RankedGuest),
      winners: Type.Array(RankedGuest, {
        description: "The ten largest profits on the game `gameId`, once it is settled",
      }),
    }),
    access: "user",
    scopes: ["read"],
  },
  "POST /api/room/refill": {
    repeat: {
      is: "harmless",
      because: "it refills only a guest who is broke, who may ask for that at any time",
    },
    summary: "Gives a room's guest who is broke some play money",
    description:
      "It clears any debt and adds 10.00, if the balance is below 5.00 and no bet is open. Otherwise it changes nothing.",
    body: EmptyBody,
    answer: closed({ balance: Balance, seq: Count }),
    access: "user",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
} as const satisfies Routes;
