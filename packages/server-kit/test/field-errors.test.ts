import { fieldErrors } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { Compile } from "typebox/compile";
import { expect, test } from "vitest";

const Code = Type.String({ pattern: "^[A-Z]{3}$", description: "three capital letters" });
const schema = Type.Object({
  name: Type.String(),
  codes: Type.Array(Type.Union([Code, Type.Null()])),
  at: Type.String({ format: "date-time" }),
  accept: Type.Enum(["exact", "any"]),
  stake: Type.Integer(),
  odds: Type.Number({ minimum: 1 }),
});

test("an invalid field says what to write instead", () => {
  const body = { codes: [null, "eur"], at: "2027-08-14 14:00", accept: "all", stake: "5", odds: 0 };
  expect(fieldErrors(schema, Compile(schema).Errors(body))).toEqual([
    { path: "", message: "lacks name" },
    { path: "/codes/1", message: "must be three capital letters" },
    { path: "/at", message: "must be a time with its zone, such as 2027-08-14T14:00:00Z" },
    { path: "/accept", message: "must be exact or any" },
    { path: "/stake", message: "must be a whole number" },
    { path: "/odds", message: "must be >= 1" },
  ]);
});
