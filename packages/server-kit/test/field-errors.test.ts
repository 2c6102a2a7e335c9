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

test.each([
  [{ risk: { mx: 1 } }, "/risk/mx", "is not a known field"],
  [{ risk: { max: "1" } }, "/risk/max", "must be a whole number"],
  [{ risk: 1 }, "/risk", "must be an object"],
])("a mistake in %j is not blamed on an object that may also be null", (body, path, message) => {
  const risk = Type.Object({ max: Type.Optional(Type.Integer()) }, { additionalProperties: false });
  const rules = Type.Union([Type.Object({ risk: Type.Union([risk, Type.Null()]) }), Type.Null()]);
  expect(fieldErrors(rules, Compile(rules).Errors(body))).toEqual([{ path, message }]);
});
