// The route with which staff find a bet, a multiple or a payment: see docs/guides/console.md.
import { Type } from "typebox";
import { Consistency } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Count, Id, Time, UserId } from "../../contract/scalars.ts";

const Hit = closed({
  kind: Type.Enum(["bet", "multiple", "payment"]),
  id: Id,
  userId: UserId,
  at: Time,
  amount: Type.With(Count, { description: "The stake, the cost, or the amount of a payment" }),
  about: Type.String({ description: "The picks, or the kind of a payment" }),
});
export type Hit = Type.Static<typeof Hit>;

export const SEARCH_ROUTES = {
  "GET /api/admin/search": {
    summary: "Each bet, accumulator and payment that a number or a reference can mean",
    description:
      "`q` is a bare number, a text such as `single 12`, `M12`, `payment 12`, `bet 12` or `receipt 12`, or " +
      "a payment's reference, pay reference or lasting id. A cashier finds only payments.",
    query: closed({ q: Type.Optional(Type.String({ maxLength: 254 })), consistency: Consistency }),
    answer: closed({ items: Type.Array(Hit) }),
    access: "admin",
    scopes: ["read"],
    staff: ["support", "cashier"],
  },
} as const satisfies Routes;
