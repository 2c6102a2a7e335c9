// Checks what a node sends against what its OpenAPI document says, so that a new field cannot stay undescribed.
import { problemSchemas } from "@quorumbook/server-kit";
import type { TSchema } from "typebox";
import { PROBLEMS } from "../../src/contract/problem-codes.ts";
import { PROBLEM_FACTS } from "../../src/app/problem-facts.ts";
import { SERVER_MESSAGES } from "../../src/socket/server-messages.ts";
import { type Check, compileCheck } from "../../src/contract/validation.ts";

const problems = Object.values(problemSchemas(PROBLEMS, PROBLEM_FACTS));
const schemas = new Map<unknown, TSchema>([
  ...Object.keys(PROBLEMS).map(
    (code, at) => [code, { ...problems[at], additionalProperties: false }] as const,
  ),
  ...SERVER_MESSAGES.map((schema) => [schema.properties.type.const, schema] as const),
]);
const checks = new Map<unknown, Check>();

/** @param kind the `code` of a refusal, or the `type` of a message */
export function assertDescribed(kind: unknown, value: object): void {
  const check = checks.get(kind) ?? compileCheck(schemas.get(kind) ?? { not: {} });
  checks.set(kind, check);
  const errors = check(value);
  if (errors === undefined) return;
  throw new Error(
    `problem-facts.ts or server-messages.ts does not describe ${JSON.stringify(value)}: ${JSON.stringify(errors)}`,
  );
}
