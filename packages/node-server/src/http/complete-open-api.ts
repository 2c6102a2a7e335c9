// Adds refusals and answer headers to the OpenAPI document, so that routes do not have to repeat them.
import { PROBLEMS } from "../contract/problem-codes.ts";
import { IMPORT_PATH } from "./request-limits.ts";

type Json = Readonly<Record<string, unknown>>;

interface Operation {
  readonly tags?: readonly string[];
  readonly parameters?: readonly { readonly in: string; readonly name: string }[];
  readonly requestBody?: { readonly content: Json };
  readonly responses?: Readonly<Record<string, Json>>;
}

interface Document {
  readonly paths?: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components?: Json;
}

const ref = (kind: string, name: string): Json => ({ $ref: `#/components/${kind}/${name}` });

const HEADERS: Readonly<Record<string, Json>> = {
  "Book-Id": header("string", "Names the history; a restored or new book has another id"),
  "Book-Index": header("integer", "The log index that the answering replica had applied"),
  "Book-Command-Index": header("integer", "Index of the entry that decided, of the first one when repeated"),
  "Retry-After": header("integer", "Seconds after which a repeat may help"),
  "X-Request-Id": header("string", "The request's name in the logs: the client's own, if it gave one"),
};

/** This groups the refusal codes by their status. */
const STATUSES = Map.groupBy(Object.entries(PROBLEMS), ([, [status]]) => status);

/** Adds a response for every status with which a route may refuse. */
export function completeOpenApi(document: object): object {
  const { paths = {}, components = {}, ...rest } = document as Document;
  return {
    ...rest,
    paths: mapValues(withCsvImport(paths), (methods) => mapValues(methods, completeOperation)),
    components: {
      ...components,
      headers: HEADERS,
      responses: Object.fromEntries(
        [...STATUSES].map(([status, problems]) => [`Refusal${status}`, refusal(problems)]),
      ),
    },
  };
}

function withCsvImport(paths: NonNullable<Document["paths"]>): typeof paths {
  const { post, ...others } = paths[IMPORT_PATH] ?? {};
  const csv = { schema: { type: "string", description: "One market a row: see docs/markets.md" } };
  const requestBody = { ...post?.requestBody, content: { ...post?.requestBody?.content, "text/csv": csv } };
  return { ...paths, [IMPORT_PATH]: { ...others, post: { ...post, requestBody } } };
}

function completeOperation(operation: Operation): Operation {
  const { responses = {}, parameters = [], tags = [] } = operation;
  // Operators' writes are not commands of the book.
  const isWrite = parameters.some(({ name }) => name === "Idempotency-Key") && !tags.includes("operators");
  const answers = mapValues(responses, (response) => {
    const decided = isWrite ? { "Book-Command-Index": ref("headers", "Book-Command-Index") } : {};
    const headers = {
      "Book-Id": ref("headers", "Book-Id"),
      "Book-Index": ref("headers", "Book-Index"),
      "X-Request-Id": ref("headers", "X-Request-Id"),
      ...decided,
    };
    // Only the backup has no schema: it is bytes.
    const { content = { "application/octet-stream": {} } } = response;
    return { description: "Done as asked", content, headers };
  });
  const refusals = refusedWith(operation).map((status) => [
    String(status),
    ref("responses", `Refusal${status}`),
  ]);
  return { ...operation, responses: { ...answers, ...Object.fromEntries(refusals) } };
}

function refusedWith({ tags = [], requestBody }: Operation): readonly number[] {
  const statuses = [400, 404, 409, 429, 500, 503];
  if (!tags.includes("anyone")) statuses.push(401, 403);
  if (requestBody !== undefined) statuses.push(413, 415, 422);
  return statuses.toSorted((a, b) => a - b);
}

function refusal(problems: readonly (readonly [string, readonly [number, string]])[]): Json {
  return {
    description: problems.map(([code, [, title]]) => `\`${code}\`: ${title}.`).join(" "),
    headers: {
      "Book-Index": ref("headers", "Book-Index"),
      "Book-Command-Index": ref("headers", "Book-Command-Index"),
      "Retry-After": ref("headers", "Retry-After"),
      "X-Request-Id": ref("headers", "X-Request-Id"),
    },
    content: {
      "application/problem+json": {
        schema: {
          type: "object",
          required: ["type", "title", "status", "detail", "code"],
          properties: {
            type: { type: "string" },
            title: { type: "string" },
            status: { type: "integer", const: problems[0]?.[1][0] },
            detail: { type: "string" },
            code: { type: "string", enum: problems.map(([code]) => code) },
          },
        },
      },
    },
  };
}

function header(type: string, description: string): Json {
  return { description, schema: { type } };
}

function mapValues<From, To>(
  of: Readonly<Record<string, From>>,
  map: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(of).map(([name, value]) => [name, map(value)]));
}
