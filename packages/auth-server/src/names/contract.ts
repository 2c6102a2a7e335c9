// The routes of shown names.
import { Type } from "typebox";
import type { Routes } from "../contract/route.ts";
import { closed, OrNull, ShownName } from "../http/schemas.ts";

/** One page of the table. */
const NAMES_MAX = 200;
/** Changes of one address a minute. */
const CHANGES_MAX = 30;

const NamesQuery = Type.Object(
  {
    ids: Type.String({
      pattern: `^(?:[0-9]{1,15}(,[0-9]{1,15}){0,${NAMES_MAX - 1}})?$`,
      description: `up to ${NAMES_MAX} ids, with commas between them`,
    }),
  },
  closed,
);
const NamesAnswer = Type.Object({
  items: Type.Array(
    Type.Object({
      id: Type.String(),
      username: Type.Optional(
        Type.String({ description: "with a `shownName`, only staff and the user themselves get it" }),
      ),
      shownName: Type.Optional(Type.String({ description: "show it in place of `username`" })),
    }),
  ),
});
const OwnName = Type.Object({ shownName: OrNull(Type.String()) });

export const NAME_ROUTES = {
  "GET /api/auth/names": {
    summary: "The names of users, while the site shows names",
    query: NamesQuery,
    answer: NamesAnswer,
    refusals: ["not_found"],
    access: "user",
  },
  "GET /api/auth/me/name": { summary: "My shown name", answer: OwnName, access: "user" },
  "PUT /api/auth/me/name": {
    summary: "Set or remove my shown name",
    description:
      "The login name stays as it is. Null or an empty text removes the shown name. A shown name must not " +
      "look like another user's shown name or login name, and a new login name must not look like a shown " +
      "name. Case, accents, blanks and invisible characters do not count, and the confusable letters of " +
      "Unicode's TR39 count as one. Two login names only have to differ in more than case.",
    body: Type.Object({ shownName: OrNull(ShownName) }, closed),
    answer: OwnName,
    refusals: ["name_taken"],
    access: "user",
    perMinute: CHANGES_MAX,
    secondPerson: "own",
  },
} as const satisfies Routes;
