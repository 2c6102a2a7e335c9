// Gives each operation of an OpenAPI document what the manual's reference says of it: its subject, its callers and an example.
import {
  describeRepeat,
  mapOperations,
  mapValues,
  type OpenApiDocument,
  type OpenApiOperation,
} from "@quorumbook/server-kit";
import type { Subjects } from "../declared-routes.ts";
import { LEFT_OUT, recordedExamples } from "../examples.ts";
import { FIRST_GAME } from "./first-game.ts";

export interface DescribedOperation extends OpenApiOperation {
  readonly summary?: string;
  readonly description?: string;
  readonly "x-subject"?: string;
}

export interface Described extends OpenApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, DescribedOperation>>>>;
  /** In the order of the manual. */
  readonly "x-subjects": readonly string[];
}

export function withManual(document: object, subjects: Subjects): Described {
  const examples = recordedExamples().routes;
  const routes = new Map(
    [...subjects].flatMap(([subject, some]) =>
      some.map((route) => [route.name, { ...route, subject }] as const),
    ),
  );
  const described = mapOperations(
    document as OpenApiDocument,
    (operation, method, path): DescribedOperation => {
      const name = `${method.toUpperCase()} ${path}`;
      const { subject, description, conditions, repeat } = routes.get(name)!;
      const { requestBody, responses = {} } = operation;
      const recorded = examples[name];
      // The guide's bodies fit a new book, so they work as they stand.
      const body = FIRST_GAME.find(({ route }) => route === name)?.body ?? recorded?.body;
      const who = `**Who:** ${conditions.join(" ").replaceAll(/\[([^\]]+)\]\([^)]+\)/g, "$1")}`;
      return {
        ...operation,
        description: [description, repeat && `**Retries:** ${describeRepeat(repeat)}`, who]
          .filter(Boolean)
          .join("\n\n"),
        "x-subject": subject,
        ...(requestBody && { requestBody: withExample(requestBody, body) }),
        responses: mapValues(responses, (response, status) =>
          Number(status) === recorded?.status ? withExample(response, recorded.answer) : response,
        ),
      };
    },
  );
  return { ...described, "x-subjects": [...subjects.keys()] };
}

function withExample<Part extends { readonly content?: unknown }>(part: Part, recorded: unknown): Part {
  const content = part.content as Readonly<Record<string, object>> | undefined;
  const json = content?.["application/json"];
  if (json === undefined || typeof recorded !== "object") return part;
  const example: unknown = JSON.parse(JSON.stringify(recorded), (_name, value: unknown) =>
    Array.isArray(value) ? value.filter((item) => item !== LEFT_OUT) : value,
  );
  return { ...part, content: { ...content, "application/json": { ...json, example } } };
}
