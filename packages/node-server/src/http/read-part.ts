// Turns the ids in a request's path, its query or its body into what the route's schema promises.
import { type FieldError, textToTyped } from "@quorumbook/server-kit";
import type { TSchema } from "typebox";
import { cleanTexts, hasText } from "../contract/clean-texts.ts";
import { ProblemError } from "../contract/problem-codes.ts";
import { withoutNull } from "../contract/route.ts";
import { compileCheck } from "../contract/validation.ts";
import { NULL_BODY } from "./json-body.ts";
import { NOT_FOUND } from "./problem.ts";

/** @throws ProblemError `invalid_request`, or `not_found` for a malformed id */
export type ReadPart = (given: unknown) => unknown;

export function partReader(part: "params" | "query" | "body", declared: TSchema): ReadPart {
  const schema = withoutNull(declared);
  const check = compileCheck(schema);
  const needsCleaning = part !== "params" && hasText(schema);
  return (given) => {
    if (given === NULL_BODY) return given;
    // A missing body counts as `{}`.
    const value = part === "body" ? (given ?? {}) : textToTyped(schema, given);
    const errors = check(value);
    if (errors !== undefined) throw part === "params" ? new ProblemError(NOT_FOUND) : malformed(part, errors);
    return needsCleaning ? cleanTexts(schema, value) : value;
  };
}

function malformed(part: string, errors: readonly FieldError[]): ProblemError {
  const first = errors[0];
  const detail = first === undefined ? `The ${part} is malformed.` : `${part}${first.path} ${first.message}`;
  return new ProblemError({ code: "invalid_request", detail, facts: { errors } });
}
