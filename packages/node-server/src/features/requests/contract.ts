// The routes that tell a sender what became of a write, without carrying it out.
import { Type } from "typebox";
import { ReadQuery } from "../../contract/requests.ts";
import { type Routes, SCOPES } from "../../contract/route.ts";
import { closed } from "../../contract/scalars.ts";

const KEY = { maxLength: 64, description: "The `Idempotency-Key` of the write" };

const RequestFate = closed({
  status: Type.Enum(["accepted", "waiting", "rejected", "unknown", "filed", "begun"], {
    description:
      "`waiting`: it has arrived, and its decision follows. `filed`: it waits for a second admin. `begun`: the book has " +
      "carried out at least a part of a write that takes several steps, such as a list",
  }),
  code: Type.Optional(
    Type.String({ description: "Why the book rejected it. It is `given_up` if the key was closed" }),
  ),
});

export const REQUEST_ROUTES = {
  "GET /api/requests/:key": {
    summary: "What became of my write with this idempotency key",
    description:
      "It carries nothing out, and includes every write that was decided before it. `unknown` is not final: " +
      "the request may still arrive, or its key may have expired, which takes at least an hour. " +
      "A list, or a request that waits for a second admin, is `unknown` too. To learn more, give the request up.",
    params: closed({ key: Type.String(KEY) }),
    query: ReadQuery,
    answer: closed({
      ...RequestFate.properties,
      status: Type.Enum(["accepted", "waiting", "rejected", "unknown"]),
    }),
    access: "user",
    scopes: ["read", "bets"],
  },
  "POST /api/requests/:key/give-up": {
    summary: "Returns the outcome of my write, or makes sure that it never happens",
    description:
      "If the write has not arrived, the book closes its key for a day, and answers `rejected` with the code " +
      "`given_up`. A late copy then gets that code too. A write that has arrived is only reported, so ask again " +
      "while it is `waiting` or `filed`. The answer is `unknown`, and the key stays open, if the key may have expired, " +
      "if the book was restored since, or if the route ignores its key.",
    params: closed({ key: Type.String({ ...KEY, minLength: 1 }) }),
    body: closed({
      request: Type.String({
        maxLength: 500,
        description: "The method and the path of the write, such as `POST /api/bets`",
      }),
      ageMs: Type.Integer({
        minimum: 0,
        maximum: Number.MAX_SAFE_INTEGER,
        description: "How many milliseconds ago the write was first sent. If you are not sure, name more",
      }),
    }),
    answer: RequestFate,
    access: "user",
    everyRole: true,
    scopes: SCOPES.filter((scope) => scope !== "read"),
    expensive: "givingUp",
    key: "optional",
    repeat: { is: "harmless", because: "it closes only the key in its path, which its sender has given up" },
    secondPerson: null,
  },
} as const satisfies Routes;
