// The refusals of a server as schemas of its OpenAPI document.
import { type TProperties, type TSchema, Type } from "typebox";
import type { ProblemTable } from "../problem.ts";
import { withoutLinks } from "../without-links.ts";
import { openChoice } from "./open-choice.ts";
import { pascalCase } from "./with-names.ts";

/** The fields that a refusal has besides those of RFC 9457, by its code. */
export type ProblemFacts<Code extends string> = Readonly<Partial<Record<Code, TProperties>>>;

/** The `errors` of `invalid_request`. */
export const FieldErrors = Type.Array(
  Type.Object({
    path: Type.String({ description: "A JSON pointer to the field, or the name of a header" }),
    message: Type.String(),
  }),
);

const PROBLEM_FIELDS = {
  type: Type.String(),
  title: Type.String(),
  status: Type.Integer({ minimum: 400, maximum: 599 }),
  detail: Type.String({ description: "For people. Its words may change" }),
  code: Type.String(),
};

/** One schema for each code, under names such as `OddsChangedProblem`, and then `OtherProblem`. */
export function problemSchemas<Code extends string>(
  problems: ProblemTable<Code>,
  facts: ProblemFacts<Code>,
): Record<string, TSchema> {
  const schemas = (Object.keys(problems) as Code[]).map((code) => {
    const { status, cause, advice } = problems[code];
    const description = withoutLinks(`${cause} What to do: ${advice}`);
    const fields = { ...PROBLEM_FIELDS, status: Type.Literal(status), code: Type.Literal(code) };
    return [nameOf(code), Type.Object({ ...fields, ...facts[code] }, { description })] as const;
  });
  const description = "A refusal that a later release has added. Show its `detail`.";
  return { ...Object.fromEntries(schemas), OtherProblem: Type.Object(PROBLEM_FIELDS, { description }) };
}

/** The `content` of a response that has one of these codes, or one that a later release adds. */
export function problemContent(codes: readonly string[]): object {
  const names = Object.fromEntries(codes.map((code) => [code, nameOf(code)]));
  return { "application/problem+json": { schema: openChoice("code", names, "OtherProblem") } };
}

function nameOf(code: string): string {
  return `${pascalCase(code)}Problem`;
}
