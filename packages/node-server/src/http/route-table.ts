// The declared routes, as the short way finds them. `serve` enters each one here and in fastify.
import createRouter, { type HTTPMethod } from "find-my-way";
import type { RouteConfig } from "../contract/route.ts";
import type { ReadPart } from "./read-part.ts";
import type { RouteReply } from "./route-request.ts";

declare module "fastify" {
  interface FastifyInstance {
    readonly routeTable: RouteTable;
  }
}

export interface ServedRoute {
  /** The route's pattern. */
  readonly url: string;
  readonly config: RouteConfig;
  readonly readParams: ReadPart | undefined;
  readonly readBody: ReadPart | undefined;
  readonly readQuery: ReadPart;
  readonly handle: (reply: RouteReply) => unknown;
}

export interface FoundRoute {
  readonly route: ServedRoute;
  readonly params: object;
  readonly query: object;
}

const TRAILING_SLASH = /^[^?]*\/(?:\?|$)/;

export class RouteTable {
  /** This is fastify's own router, so both ways read an address alike. */
  readonly #router = createRouter();

  /** @param route null if only fastify serves it. It is entered all the same, so that no other route takes its address */
  add(method: string, url: string, route: ServedRoute | null): void {
    this.#router.on(method as HTTPMethod, url, () => undefined, route);
  }

  has(method: HTTPMethod, path: string): boolean {
    return this.#router.find(method, path) !== null;
  }

  /** @returns undefined if the request is left to fastify */
  find(method: string, url: string): FoundRoute | undefined {
    const found = this.#router.find(method as HTTPMethod, url);
    // A trailing slash reads as an empty parameter. Fastify names that mistake.
    if (TRAILING_SLASH.test(url)) return undefined;
    const route = found?.store as ServedRoute | null | undefined;
    return found && route ? { route, params: found.params, query: found.searchParams } : undefined;
  }
}
