// The ways into a room. Any other book responds with `not_found`.
import { Type } from "typebox";
import type { Routes } from "../contract/route.ts";
import { closed, OrNull, SessionAnswer, ShownName } from "../http/schemas.ts";

const RoomCode = Type.Object({
  code: OrNull(Type.String({ description: "an invitation; null while the room is closed" })),
  placesLeft: Type.Integer(),
  origin: Type.Optional(
    Type.String({ description: "the address for phones, if QUORUMBOOK_ORIGIN names one" }),
  ),
});

export const ROOM_ROUTES = {
  "POST /api/auth/room/join": {
    summary: "Join a room under a nickname",
    description:
      "It creates a new account, which has no password, and responds like a login. The invitation's places " +
      "limit the sign-ups. As for `register`, a site with terms needs `accepted: true`.",
    body: Type.Object(
      {
        invitation: Type.String({ maxLength: 256 }),
        shownName: ShownName,
        retryKey: Type.Optional(
          Type.String({
            minLength: 22,
            maxLength: 64,
            description:
              "a random secret; for ten minutes, a retry with it gets the account of the first attempt",
          }),
        ),
        earlier: Type.Optional(
          Type.String({
            maxLength: 64,
            description:
              "the login name of this device's last guest; if they are in the room, the device signs in as them, and if the host lets them back in later, they replace the new account",
          }),
        ),
        accepted: Type.Optional(Type.Boolean()),
      },
      closed,
    ),
    answer: SessionAnswer,
    status: 201,
    refusals: ["not_found", "forbidden", "invitation_required", "name_taken"],
    access: "anyone",
    secondPerson: "own",
  },
  "POST /api/auth/room/return": {
    summary: "Sign a room's guest in again",
    description:
      "A guest has no password, so the device cookie from their join takes its place. It is refused while the guest is removed, unless the host has let another account of this device back in: it then signs in to that one.",
    body: Type.Object({ username: Type.String({ maxLength: 64 }) }, closed),
    answer: SessionAnswer,
    refusals: ["not_found", "invalid_credentials"],
    access: "anyone",
    secondPerson: "own",
  },
  "POST /api/auth/room/host": {
    summary: "Sign in as a room's host",
    description:
      "It takes the key from the link that `start --room` prints, and works only on the host's machine. " +
      "With `QUORUMBOOK_ORIGIN`, a link works once, for ten minutes.",
    body: Type.Object({ key: Type.String({ maxLength: 256 }) }, closed),
    answer: SessionAnswer,
    refusals: ["not_found", "link_invalid"],
    access: "anyone",
    secondPerson: "own",
  },
  "GET /api/auth/room/removed": {
    summary: "A room's removed guests",
    description:
      "The newest account comes first. `PATCH /api/auth/users/:id` with `disabled: false` lets one back in. That removes the account " +
      "in `playsAs`, and adds a number to the nickname if another guest has taken it.",
    answer: Type.Object({
      items: Type.Array(
        Type.Object({
          userId: Type.String(),
          name: Type.String({ description: "the nickname" }),
          joinedAt: Type.String({ description: "a time in ISO 8601" }),
          playsAs: OrNull(
            Type.String({ description: "the nickname under which the same device is in the room now" }),
          ),
        }),
      ),
    }),
    refusals: ["not_found"],
    access: "admin",
  },
  "GET /api/auth/room/code": {
    summary: "The room's code",
    answer: RoomCode,
    refusals: ["not_found"],
    access: "admin",
  },
  "PUT /api/auth/room/code": {
    summary: "Replace the room's code, or close the room",
    description:
      "It revokes the current code. With `open: true`, it creates a new one. Guests who have joined stay.",
    body: Type.Object({ open: Type.Boolean() }, closed),
    answer: RoomCode,
    refusals: ["not_found"],
    access: "admin",
    secondPerson: "bounded",
  },
} as const satisfies Routes;
