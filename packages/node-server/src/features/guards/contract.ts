// The routes of the guards: see docs/operate/settings.md.
import { Type } from "typebox";
import { ReadQuery } from "../../contract/requests.ts";
import { GUARDED_ACTIONS, type Routes } from "../../contract/route.ts";
import { closed, Count, OPEN_LIST, Text } from "../../contract/scalars.ts";

const secondPerson = Type.Array(Type.Enum(GUARDED_ACTIONS, { description: OPEN_LIST }), {
  maxItems: GUARDED_ACTIONS.length,
  description: "These actions need two admins; `bankroll` includes `payments`",
});
const staffPasskeys = Type.Boolean({ description: "Staff have their rights only with a second factor" });
const saleGainMax = Type.Union([Count, Type.Null()], {
  description:
    "With `bankroll`: what all cash-outs may gain before their results, in minor units; null leaves it to the rules",
});

const GuardsAnswer = closed({ secondPerson, staffPasskeys, saleGainMax });

export const GuardsBody = closed({
  secondPerson: Type.Optional(secondPerson),
  staffPasskeys: Type.Optional(staffPasskeys),
  saleGainMax: Type.Optional(saleGainMax),
  reason: Text,
});

export const GUARD_ROUTES = {
  "GET /api/admin/guards": {
    summary: "The guards that protect the book from its own staff",
    query: ReadQuery,
    answer: GuardsAnswer,
    access: "admin",
    scopes: ["read"],
    staff: [],
  },
  "PUT /api/admin/guards": {
    summary: "Replaces the named guards, on all machines",
    description:
      "One admin can tighten a guard. Weakening one takes two admins wherever anything does. " +
      "A guard cannot be weaker than a variable of the node asks: see docs/operate/settings.md.",
    body: GuardsBody,
    answer: GuardsAnswer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "ifRisky",
  },
} as const satisfies Routes;
