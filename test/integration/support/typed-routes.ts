// Writes a program that compiles only if the client's types take what the servers take.
import { accountRoutes, bookRoutes, type DeclaredRoute } from "../../../scripts/manual/declared-routes.ts";
import { type Exchange, LEFT_OUT, recordedExamples } from "../../../scripts/manual/examples.ts";
import type { Schema } from "../../../scripts/manual/fields.ts";

/** A field that can hold no value shows in the compiler's error as its route and path. */
const NO_EMPTY_FIELD = `
import type { RouteAnswer, RouteArgument, RouteName, RouteRequest } from "quorumbook/client";

type EmptyPaths<Value, Path extends string, Depth extends unknown[] = []> =
  [Value] extends [never] ? Path
  : Depth["length"] extends 12 ? never
  : Value extends readonly (infer Item)[] ? EmptyPaths<Item, \`\${Path}[]\`, [...Depth, 0]>
  : Value extends object
    ? { [Key in keyof Value & string]: EmptyPaths<Required<Value>[Key], \`\${Path}.\${Key}\`, [...Depth, 0]> }[keyof Value & string]
  : never;
type EmptyFields = {
  [Name in RouteName]: EmptyPaths<RouteRequest<Name>, \`\${Name} request\`> | EmptyPaths<RouteAnswer<Name>, \`\${Name} answer\`>;
}[RouteName];
declare function none<Paths extends never>(): Paths;
none<EmptyFields>();
// @ts-expect-error The search finds such a field.
none<EmptyPaths<{ list: { field?: never }[] }, "sample">>();

declare function takes<Name extends RouteName>(route: Name, request: RouteArgument<Name>): void;
takes("GET /api/bets", {});
// @ts-expect-error A query that is given is still checked.
takes("GET /api/bets", { query: { limit: "ten" } });
export const limitOf = (request: RouteRequest<"GET /api/bets">) => request.query.limit;
`;

/** The program also has the reference's example of each route. */
export function typedRoutesProgram(): string {
  const examples = recordedExamples().routes;
  const calls = [...bookRoutes().values(), ...accountRoutes().values()].flat().flatMap((route) => {
    const example = examples[route.name];
    if (example === undefined) return [];
    const name = route.name.replaceAll(/\{(\w+)\}/g, ":$1");
    return `takes("${name}", ${JSON.stringify(requestOf(route, example))});`;
  });
  return [NO_EMPTY_FIELD, ...calls].join("\n");
}

function requestOf(
  { name, params, query, body: declared }: DeclaredRoute,
  { path, body = declared && {} }: Exchange,
): object {
  const { pathname, searchParams } = new URL(path, "http://book");
  const pattern = name.split(" ")[1]!.replaceAll(/\{(\w+)\}/g, "(?<$1>[^/]+)");
  const inPath = Object.entries(new RegExp(`^${pattern}$`).exec(pathname)?.groups ?? {});
  return {
    ...(params && { params: typed(inPath, params) }),
    ...(searchParams.size > 0 && { query: typed([...searchParams], query) }),
    // The client writes an empty body as `{}`. A shortened list ends with a text.
    body: body && JSON.parse(JSON.stringify(body).replaceAll(`,"${LEFT_OUT}"]`, "]")),
  };
}

/** An address has only text, where a program gives numbers and booleans. */
function typed(fields: readonly (readonly [string, string])[], schema: Schema | undefined): object {
  const isText = (name: string) =>
    !/"(?:integer|number|boolean)"/.test(JSON.stringify(schema?.properties?.[name]));
  return Object.fromEntries(fields.map(([name, text]) => [name, isText(name) ? text : JSON.parse(text)]));
}
