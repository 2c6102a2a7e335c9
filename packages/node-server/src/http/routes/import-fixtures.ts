// POST /api/fixtures: many fixtures as JSON or CSV. Each is its own log entry, and a refusal of one stops no other.
import type { Book, CommandOf, Outcome, UserId } from "@quorumbook/betting-core";
import { type FieldError, InputError, inSlices } from "@quorumbook/server-kit";
import type { FastifyReply, FastifyRequest } from "fastify";
import { fixtureCommand } from "../../commands/fixture-command.ts";
import { checkImport } from "../../contract/check-import.ts";
import { cellOf, type CsvFixture, readFixturesCsv } from "../../contract/fixtures-csv.ts";
import { ImportAnswer, type ImportItem } from "../../contract/market-answers.ts";
import { type FixtureRequest, FixturesBody, ImportQuery } from "../../contract/market-requests.ts";
import { ProblemError, type Refusal } from "../../contract/problem-codes.ts";
import type { Services } from "../../services.ts";
import { rejectionProblem } from "../../views/rejection-problem.ts";
import type { App } from "../app.ts";
import { askerOf } from "../request-hooks.ts";
import { IMPORT_BYTES_MAX, IMPORT_PATH } from "../request-limits.ts";
import { ADMIN_WRITE, logTime } from "../route-steps.ts";

/** A fixture's command, or its answer if it was refused before the book saw it. */
type Step = CommandOf<"putFixture"> | ImportItem;

export function importRoutes(app: App, services: Services): void {
  // In a scope of its own, so that no other route takes CSV.
  void app.register(async (scope) => addImportRoute(scope, services));
}

function addImportRoute(app: App, services: Services): void {
  const files = new WeakMap<object, readonly CsvFixture[]>();
  app.addContentTypeParser(
    "text/csv",
    { parseAs: "buffer" },
    async (request: FastifyRequest, bytes: Buffer) => {
      const file = await parseCsv(bytes);
      files.set(request, file);
      return { fixtures: file.map(({ fixture }) => fixture) };
    },
  );

  app.post(
    IMPORT_PATH,
    {
      schema: {
        summary: "Creates or updates fixtures and opens their markets; also takes text/csv",
        body: FixturesBody,
        querystring: ImportQuery,
        response: { 200: ImportAnswer },
      },
      config: ADMIN_WRITE,
      bodyLimit: IMPORT_BYTES_MAX,
      preValidation: async ({ body }) => checkImport(body),
    },
    async (request, reply) => {
      services.gateway.requireVersion(2);
      const { actor } = askerOf(request);
      const steps = await Array.fromAsync(inSlices(request.body.fixtures), (fixture) =>
        stepOf(fixture, actor),
      );
      const items =
        request.query.dryRun === "true"
          ? await preview(services, steps)
          : await submit(services, steps, reply);
      return reply.send({
        items: items.map((item, at) => withRow(item, files.get(request)?.[at])),
        ...(request.query.echo === "true" && request.body),
      });
    },
  );
}

async function parseCsv(bytes: Buffer): Promise<CsvFixture[]> {
  try {
    return await readFixturesCsv(bytes);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const { message, row, column } = error;
    const path = [row, column].map((part) => (part === undefined ? "" : `/${part}`)).join("");
    const errors: FieldError[] = [{ path, message }];
    throw new ProblemError(
      { code: "invalid_request", detail: message, facts: { errors, row, column } },
      { cause: error },
    );
  }
}

function stepOf(fixture: FixtureRequest, actor: UserId): Step {
  try {
    return fixtureCommand(fixture, actor);
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    return refusedItem(fixture.ref, error.refusal);
  }
}

/** One after another: ids follow the order of the request, and bets pass between the entries. */
async function submit(
  { gateway }: Services,
  steps: readonly Step[],
  reply: FastifyReply,
): Promise<ImportItem[]> {
  const items: ImportItem[] = [];
  try {
    for (const step of steps) {
      if ("result" in step) {
        items.push(step);
        continue;
      }
      const { outcome, commandIndex } = await gateway.submit(step);
      reply.header("book-command-index", commandIndex);
      items.push(itemOf(step.ref, outcome));
    }
  } catch (error) {
    if (!(error instanceof ProblemError) || items.length === 0) throw error;
    // Every other refusal would say that nothing was done.
    const detail = `The import stopped after ${items.length} of ${steps.length} fixtures. Send it again: none is made twice.`;
    throw new ProblemError({ code: "outcome_unknown", detail, retryAfter: 1 }, { cause: error });
  }
  return items;
}

function preview(services: Services, steps: readonly Step[]): Promise<ImportItem[]> {
  const { book } = services.machine;
  const outcomeOf = book.previewFixtures(logTime(services));
  return Array.fromAsync(inSlices(steps), (step) =>
    "result" in step ? step : withoutNewIds(itemOf(step.ref, outcomeOf(step)), book),
  );
}

/** Another import may take these ids first. */
function withoutNewIds(item: ImportItem, book: Book): ImportItem {
  if (item.result === "refused") return item;
  const { ref, result } = item;
  const known = book.fixture(ref);
  return known === undefined ? { ref, result, gameIds: [] } : { ...item, gameIds: [...known.gameIds] };
}

function itemOf(ref: string, outcome: Outcome<"putFixture">): ImportItem {
  if (outcome.status === "rejected") return refusedItem(ref, rejectionProblem(outcome.rejection));
  return { ref, result: outcome.result, fixtureId: outcome.fixtureId, gameIds: [...outcome.gameIds] };
}

function refusedItem(ref: string, { code, detail, facts }: Refusal): ImportItem {
  return { ref, result: "refused", code, detail, ...facts };
}

/** The refusal of a fixture from CSV names its place in the file. */
function withRow(item: ImportItem, source: CsvFixture | undefined): ImportItem {
  if (item.result !== "refused" || source === undefined) return item;
  const [error] = item.errors ?? [];
  const place = error === undefined ? { row: source.row } : cellOf(source, error.path);
  return { ...item, detail: new InputError(error?.message ?? item.detail, place).message };
}
