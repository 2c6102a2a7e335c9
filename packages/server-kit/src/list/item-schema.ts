// The schemas of the list's items. They stand apart, so that a command which only makes items loads no schema library.
import { Type } from "typebox";
import { OPEN_LIST } from "../open-api/open-choice.ts";
import { Finding } from "./finding.ts";
import { LEVELS } from "./kinds.ts";

export const Item = Type.Object({
  ...Finding.properties,
  kind: Type.String({ description: "Such as `node-silent`. A release may add kinds" }),
  level: Type.Enum(LEVELS, { description: OPEN_LIST }),
  effect: Type.String({ description: "What customers notice" }),
  manual: Type.String({ description: "Its place in the manual, as a path in the installed package" }),
  details: Type.Optional(Type.Immutable(Type.Array(Type.String()))),
  screen: Type.Optional(Type.String({ description: "The screen of the console on which it is fixed" })),
  isDismissed: Type.Optional(Type.Boolean({ description: "Absent if it cannot be dismissed" })),
  risksMoney: Type.Optional(
    Type.Boolean({ description: "One failure would lose real money, so all is not well" }),
  ),
});
export type Item = Type.Static<typeof Item>;

/** What a server reads of another's list. */
export const SentItems = Type.Object({ items: Type.Array(Item) });
