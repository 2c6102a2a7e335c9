// The lists that a release may lengthen. All others are closed. docs/reference/compatibility.md promises this to users.

import { membersOf, type Ref, type Shape, wordsOf } from "./shape.ts";

export interface OpenList {
  /** Its name in the manual. */
  readonly name: string;
  /** A union is this list, or a part of it, if it has all words of one of these groups. */
  readonly knownBy: readonly (readonly string[])[];
}

const REFUSALS: OpenList = { name: "refusals", knownBy: [["game_not_found", "betting_closed"]] };

export const OPEN_LISTS: readonly OpenList[] = [
  REFUSALS,
  { name: "commands", knownBy: [["placeBet", "openBook"]] },
  { name: "routes", knownBy: [["GET /api/balance"]] },
  {
    name: "events and messages",
    knownBy: [
      ["gameCreated", "oddsChanged"],
      ["multiplePlaced", "multipleRefused"],
      ["betConfirmed", "betSettled"],
      ["bookChanged", "betsTaken"],
      ["odds", "result", "bet", "balance"],
    ],
  },
  { name: "roles", knownBy: [["bettor", "admin"]] },
  { name: "scopes of keys", knownBy: [["prices", "results"]] },
  { name: "causes in a statement", knownBy: [["welcome", "adjustment"]] },
  { name: "actions in the audit log", knownBy: [["openBook", "settleGame"]] },
  { name: "types of change", knownBy: [["accountOpened", "betPlaced"]] },
  { name: "lines of a month's close", knownBy: [["writeOffs", "credits"]] },
  { name: "types of market", knownBy: [["1x2", "outright"]] },
  { name: "periods", knownBy: [["firstHalf", "withOvertime"]] },
  { name: "sports", knownBy: [["football", "tennis"]] },
];

/** The open list that a shape stands for, if any. Every choice of objects with a `code` is a list of refusals. */
export function openListAt(shapes: readonly Shape[], ref: Ref): OpenList | undefined {
  const members = membersOf(shapes, ref).map((member) => shapes[member]!);
  const words = wordsOf(shapes, ref);
  if (words.length > 0 && members.every((shape) => shape.is === "object" && "code" in shape.fields))
    return REFUSALS;
  return OPEN_LISTS.find(({ knownBy }) =>
    knownBy.some((group) => group.every((word) => words.includes(word))),
  );
}
