// The part of an item that `findings` shows, in the response of the check.
import { Type } from "typebox";
import { OPEN_LIST } from "../open-api/open-choice.ts";

export const SUBJECTS = [
  "members",
  "disk",
  "clock",
  "backup",
  "payments",
  "accounts",
  "certificate",
  "feeds",
  "keys",
  "settings",
] as const;

export const Finding = Type.Object(
  {
    subject: Type.Enum(SUBJECTS, { description: OPEN_LIST }),
    id: Type.String({ description: "Stays the same while the finding lasts, although its figures change" }),
    isProblem: Type.Boolean({ description: "False for a note, which needs nobody at once" }),
    text: Type.String(),
    remedy: Type.String(),
  },
  { additionalProperties: false },
);
export type Finding = Type.Static<typeof Finding>;
