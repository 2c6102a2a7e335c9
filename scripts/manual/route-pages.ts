// The page of a server's routes: an index, and each route with its callers, fields and example.
import { describeRepeat } from "@quorumbook/server-kit";
import { slugOf } from "./dead-links.ts";
import type { DeclaredRoute, Subjects } from "./declared-routes.ts";
import type { Exchange } from "./examples.ts";
import { fieldsOf, type Schema, typeOf } from "./fields.ts";
import { code, codeBlock, either, paragraphs, passage, prose } from "./markdown.ts";
import { type Content, type OpenApi, type Operation, operationOf, resolved } from "./open-api.ts";
import type { Shapes } from "./shapes.ts";

const JSON_TYPE = "application/json";

export function routeSections(
  subjects: Subjects,
  shapes: Shapes,
  examples: Readonly<Record<string, Exchange>>,
): string {
  const sections = [...subjects].flatMap(([subject, routes]) => [
    `## ${subject}`,
    routes.map(({ name, summary }) => `- [${code(name)}](#${slugOf(name)}): ${summary}`).join("\n"),
    ...routes.map((route) => section(route, shapes, examples[route.name])),
  ]);
  const index = [...subjects.keys()].map((subject) => `- [${subject}](#${slugOf(subject)})`);
  return paragraphs([index.join("\n"), ...sections]);
}

/** The headers that the game nodes read and send. */
export function headerSection({ paths, components }: OpenApi): string {
  const parameters = Object.values(paths)
    .flatMap((methods) => Object.values(methods))
    .flatMap((operation) => operation.parameters ?? []);
  const read = new Map([
    ["Authorization", "`Bearer`, and then an access token or the key of a program"],
    ...parameters
      .filter((each) => each.in === "header")
      .map(({ name, description }) => [name, description] as const),
    // Its description differs between routes.
    [
      "Idempotency-Key",
      "Names a write, in 8 to 64 URL-safe characters. Each route says under Retries what a retry with the same key gets",
    ],
  ]);
  const line = (name: string, description?: string): string => `- ${code(name)}: ${prose(description)}`;
  return paragraphs([
    "## Headers",
    "A request may have these:",
    [...read].map(([name, description]) => line(name, description)).join("\n"),
    "A response may have these:",
    Object.entries(components.headers ?? {})
      .map(([name, { description }]) => line(name, description))
      .join("\n"),
  ]);
}

function section(route: DeclaredRoute, shapes: Shapes, example: Exchange | undefined): string {
  const { requestBody, responses } = operationOf(shapes.document, route.name) ?? declaredOperation(route);
  const listed = (label: string, schema: Schema | undefined): string => {
    const lines = schema ? fieldsOf(resolved(shapes.document, schema), shapes.style(true)) : [];
    return lines.length === 0 ? "" : `${label}\n\n${lines.join("\n")}`;
  };
  const { [JSON_TYPE]: json, ...otherBodies } = requestBody?.content ?? {};
  const body = json?.schema && bodyOf(resolved(shapes.document, json.schema), shapes);
  return paragraphs([
    `### ${route.name}`,
    route.summary,
    passage(route.description),
    `**Who:** ${route.conditions.join(" ")}`,
    route.repeat === undefined ? "" : `**Retries:** ${describeRepeat(route.repeat)}`,
    listed("**Path:**", route.params),
    listed("**Query:**", route.query),
    listed(`**Body:** ${prose(body?.description)}`.trim(), body),
    ...Object.entries(otherBodies).map(
      ([type, { schema }]) => `The body may be ${code(type)} instead. ${prose(schema?.description)}`,
    ),
    ...outcomesOf(responses, shapes),
    ...(example ? shown(route.name, example) : []),
  ]);
}

/** A body that may be null shows the fields of its other form. */
function bodyOf(schema: Schema, shapes: Shapes): Schema {
  const [first, second] = schema.anyOf ?? [];
  return first && second?.type === "null" ? resolved(shapes.document, first) : schema;
}

/** A route that a setting turns on is missing from the document of a default server. */
function declaredOperation({ body, answer, redirect }: DeclaredRoute): Operation {
  const content = (schema: Schema): Content => ({ content: { [JSON_TYPE]: { schema } } });
  const empty = redirect === undefined ? { 204: {} } : { 303: { description: redirect } };
  return {
    ...(body && { requestBody: content(body) }),
    responses: answer ? { 200: content(answer) } : empty,
  };
}

function outcomesOf(responses: Operation["responses"], shapes: Shapes): string[] {
  const style = shapes.style(false);
  const all = Object.entries(responses).filter(([status]) => status !== "304");
  const answers = all.filter(([status]) => Number(status) < 400);
  const kinds = answers.map(([status, { content = {}, description }]) => {
    if (status === "303") return `303 (${description})`;
    const forms = Object.entries(content).map(([type, { schema = {} }]) =>
      type === JSON_TYPE ? typeOf(schema, style) : code(type),
    );
    return forms.length === 0 ? `${status} without a body` : `${status} with ${either(forms)}`;
  });
  const fields = answers.flatMap(([, { content }]) => fieldsOf(content?.[JSON_TYPE]?.schema ?? {}, style));
  // Only auth-server declares the refusals of each route.
  const refusals = all.flatMap(([status, { description }]) =>
    Number(status) >= 400 && description ? description.split(", ").map(code) : [],
  );
  return [
    `**Response:** ${kinds.join(", or ")}.`,
    fields.join("\n"),
    refusals.length === 0 ? "" : `**[Errors](errors.md):** ${refusals.join(", ")}.`,
  ];
}

function shown(name: string, { path, body, status, answer }: Exchange): string[] {
  const request = `**Example:** ${code(`${name.split(" ")[0]} ${path}`)}`;
  const answered = answer === undefined ? [`gets ${status}.`] : [`gets ${status}:`, codeBlock(answer)];
  if (body !== undefined) return [`${request} with`, codeBlock(body), ...answered];
  return [`${request} ${answered[0]}`, ...answered.slice(1)];
}
