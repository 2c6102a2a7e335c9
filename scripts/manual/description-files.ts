// The files in which the servers describe their routes. They are made from the routes that running servers have.
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { describeAccounts } from "@quorumbook/auth-server/describe";
import { describeNode } from "@quorumbook/node-server/describe";
import { docsPage } from "./api-page/docs-page.ts";
import { withManual } from "./api-page/with-manual.ts";
import { accountRoutes, bookRoutes } from "./declared-routes.ts";
import { withServers } from "./open-api.ts";

type Route = Parameters<typeof describeNode>[0][number];
interface NewApp {
  readonly fastify: { addHook(name: "onRoute", hook: (route: Route) => void): void };
}

const NEW_APPS = "fastify.initialization";
/** Some routes exist only with a provider. Nobody signs in, so it is never asked. */
const PROVIDER = {
  QUORUMBOOK_OIDC_ISSUER: "https://login.example",
  QUORUMBOOK_OIDC_CLIENT_ID: "reference",
};
/** At this depth, each operation and each named schema has one line, so that a diff shows which have changed. */
const LINE_DEPTH = 3;

/** Returns the text of each file, by its path in the project. */
export async function descriptionFiles(): Promise<Map<string, string>> {
  const routes = await routesOfServers();
  const book = withManual(await describeNode(routes.filter((route) => !isOfAccounts(route))), bookRoutes());
  const accounts = withManual(await describeAccounts(routes.filter(isOfAccounts)), accountRoutes());
  return new Map([
    ["packages/node-server/description/node-api.json", `${inLines(book)}\n`],
    ["packages/node-server/description/node-api.html", docsPage(book, accounts)],
    ["packages/auth-server/description/accounts-api.json", `${inLines(accounts)}\n`],
  ]);
}

async function routesOfServers(): Promise<Route[]> {
  const routes: Route[] = [];
  const watch = (message: unknown): void =>
    (message as NewApp).fastify.addHook("onRoute", (route) => {
      if (route.method !== "HEAD" && route.url.startsWith("/api/")) routes.push({ ...route });
    });
  subscribe(NEW_APPS, watch);
  try {
    return await withServers(PROVIDER, () => Promise.resolve(routes));
  } finally {
    unsubscribe(NEW_APPS, watch);
  }
}

function isOfAccounts({ url }: Route): boolean {
  return url.startsWith("/api/auth/");
}

function inLines(value: unknown, depth = LINE_DEPTH): string {
  if (depth === 0 || typeof value !== "object" || value === null || Array.isArray(value))
    return JSON.stringify(value);
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{\n${fields.map(([name, field]) => `${JSON.stringify(name)}:${inLines(field, depth - 1)}`).join(",\n")}\n}`;
}
