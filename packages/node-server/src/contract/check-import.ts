// The validator accepts a season in milliseconds, but blocks the node for most of a second to explain a refusal.
// So it explains only the first fixture that is wrong.
import { invalidField } from "./invalid-field.ts";
import { FIXTURES_MAX, FixtureRequest, FixturesBody } from "./market-requests.ts";
import { ProblemError } from "./problem-codes.ts";
import { compileCheck, compileGuard } from "./validation.ts";

const fixtureGuard = compileGuard(FixtureRequest);
const checkBody = compileCheck(FixturesBody);

/** @throws ProblemError `invalid_request` for a body with a list of fixtures that the schema refuses */
export function checkImport(body: { readonly fixtures?: unknown } | undefined): void {
  const fixtures = body?.fixtures;
  if (!Array.isArray(fixtures)) return;
  if (fixtures.length > FIXTURES_MAX) {
    throw invalidField(
      "/fixtures",
      `must be at most ${FIXTURES_MAX}, not ${fixtures.length}. Send them in parts, as quorumbook import does`,
    );
  }
  const at = Math.max(
    0,
    fixtures.findIndex((fixture) => !fixtureGuard.accepts(fixture)),
  );
  const errors = checkBody({ ...body, fixtures: fixtures.slice(at, at + 1) })?.map(({ path, message }) => ({
    path: path.replace(/^\/fixtures\/0/, `/fixtures/${at}`),
    message,
  }));
  if (errors?.[0] === undefined) return;
  const detail = `body${errors[0].path} ${errors[0].message}`;
  throw new ProblemError({ code: "invalid_request", detail, facts: { errors } });
}
