// The routes by which the system tells its operator what is wrong: see docs/operate/troubleshooting.md.
import { Finding, Item } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Time } from "../../contract/scalars.ts";

const CheckAnswer = closed({
  isWell: Type.Boolean({ description: "Whether no finding is a problem" }),
  findings: Type.Array(Finding, { description: "The problems and notes among the items" }),
  items: Type.Array(Item, { description: "The whole list, with the most urgent item first" }),
});

export const CHECK_ROUTES = {
  "GET /api/cluster/check": {
    summary: "The health report: problems, daily work and advice",
    description: "Only an admin gets the daily work. `PUT /api/auth/site` dismisses advice.",
    query: ReadQuery,
    answer: CheckAnswer,
    access: "operator",
    scopes: ["read"],
  },
  "POST /api/cluster/clock": {
    repeat: { is: "unsafe", because: "a late copy would confirm a time that has passed" },
    summary: "Confirms the current time. Each node whose clock has jumped to that time accepts it",
    description:
      "A node takes its new time if that is within a minute of `now`. The response is that of the check.",
    body: closed({ now: Time }),
    answer: CheckAnswer,
    access: "operator",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
} as const satisfies Routes;
