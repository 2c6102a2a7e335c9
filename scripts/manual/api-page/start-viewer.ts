// Runs in the page /api/docs. It shows the routes of the book and of the accounts in one Swagger UI, by subject.

declare const document: { querySelector(selector: string): { replaceChildren(text: string): void } | null };
declare const location: { readonly origin: string };

document.querySelector("#origin")?.replaceChildren(location.origin);

interface Operation {
  tags: string[];
  security?: object[];
  summary?: string;
  description?: string;
  "x-subject": string;
  parameters?: { name: string; in: string; required?: boolean; description?: string }[];
  responses: Record<string, unknown>;
}

interface Description {
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: object };
  "x-subjects": string[];
}

/** Swagger UI keeps its state in the collections of Immutable.js. */
interface Collection {
  readonly size: number;
  get(key: string): Collection;
  getIn(keys: readonly string[]): string | undefined;
  set(key: string, value: Collection): Collection;
  map(change: (value: Collection, key: string) => Collection): Collection;
  filter(keep: (value: Collection) => boolean): Collection;
}

declare const SwaggerUIBundle: (options: object) => {
  preauthorizeApiKey(scheme: string, token: string): void;
};

const book = parsed(await (await fetch("/api/openapi.json")).text());
const accounts = await descriptionOfAccounts();
const spec = {
  ...book,
  // Swagger UI reads all of a 3.1 document again whenever a route is opened, which takes seconds.
  openapi: "3.0.3",
  tags: [...book["x-subjects"], ...(accounts?.["x-subjects"] ?? [])].map((name) => ({ name })),
  paths: { ...book.paths, ...accounts?.paths },
  components: {
    ...book.components,
    schemas: { ...book.components.schemas, ...accounts?.components.schemas },
  },
};
for (const methods of Object.values(spec.paths)) Object.values(methods).forEach(prepare);

const viewer = SwaggerUIBundle({
  spec,
  dom_id: "#viewer",
  deepLinking: true,
  filter: true,
  tryItOutEnabled: true,
  defaultModelsExpandDepth: 0,
  defaultModelExpandDepth: 3,
  validatorUrl: null,
  plugins: [() => ({ fn: { opsFilter: search }, wrapComponents: { FilterContainer: withHint } })],
  requestInterceptor(request: { method: string; url: string; headers: Record<string, string> }) {
    if (request.method !== "GET" && !request.url.includes("/api/auth/"))
      request.headers["Idempotency-Key"] ??= crypto.getRandomValues(new Uint32Array(4)).join("-");
    return request;
  },
  responseInterceptor(response: { body?: { accessToken?: string } }) {
    if (response.body?.accessToken) viewer.preauthorizeApiKey("token", response.body.accessToken);
    return response;
  },
});

/** A reader wants to see the known values of an open list. */
function parsed(text: string): Description {
  return JSON.parse(text.replaceAll('"x-extensible-enum"', '"enum"')) as Description;
}

/** Its names get a prefix, because the book has some of them too. A game node by itself has no accounts. */
async function descriptionOfAccounts(): Promise<Description | undefined> {
  const answer = await fetch("/api/auth/openapi.json").catch(() => undefined);
  if (answer?.ok !== true) return undefined;
  const text = (await answer.text())
    .replaceAll("#/components/schemas/", "$&Accounts")
    .replaceAll('"operationId":"', "$&accounts-")
    .replaceAll('{"accessToken":[]}', '{"token":[]}');
  const description = parsed(text);
  const schemas = Object.entries(description.components.schemas).map(
    ([name, schema]) => [`Accounts${name}`, schema as unknown] as const,
  );
  return { ...description, components: { schemas: Object.fromEntries(schemas) } };
}

/** The page says once what all routes share, such as their refusals and most headers. */
function prepare(operation: Operation): void {
  operation.tags = [operation["x-subject"]];
  // The book serves its manual too.
  operation.description = (operation.description ?? "").replaceAll(
    /\bdocs\/[\w/-]+\.md(?:#[\w-]+)?/g,
    "[$&](/$&)",
  );
  operation.responses = Object.fromEntries(
    Object.entries(operation.responses).filter(([status]) => Number(status) < 300),
  );
  operation.parameters = (operation.parameters ?? []).flatMap((parameter) => {
    if (parameter.name === "Idempotency-Key")
      return {
        ...parameter,
        required: false,
        description: "If you leave it empty, this page makes a new one.",
      };
    return parameter.in !== "header" || parameter.name === "Book-Approval" ? parameter : [];
  });
}

/** Swagger UI searches only the names of groups. This finds the routes that have all the words. */
function search(groups: Collection, phrase: string): Collection {
  const words = phrase.toLowerCase().split(/\s+/);
  const fields = [["method"], ["path"], ["operation", "summary"], ["operation", "description"]];
  return groups
    .map((group, subject) => {
      const found = group.get("operations").filter((route) => {
        const text = [subject, ...fields.map((keys) => route.getIn(keys))].join(" ").toLowerCase();
        return words.every((word) => text.includes(word));
      });
      return group.set("operations", found);
    })
    .filter((group) => group.get("operations").size > 0);
}

interface System {
  readonly React: { createElement(type: string, props: object): unknown };
  readonly layoutActions: { updateFilter(phrase: string): void };
}

/** Swagger UI's own field says "Filter by tag". */
function withHint(_original: unknown, { React, layoutActions }: System): () => unknown {
  return () =>
    React.createElement("input", {
      type: "search",
      placeholder: "Search the routes, such as: correct result",
      "aria-label": "Search the routes",
      style: { width: "100%", maxWidth: "none", boxSizing: "border-box" },
      onChange: ({ target }: { target: { value: string } }) => layoutActions.updateFilter(target.value),
    });
}
