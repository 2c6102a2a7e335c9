// Nine short tours of the whole interface: at every node, with every node as leader. The other suites test the answers
// in depth.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { bareCashier } from "@quorumbook/test-support";
import { type NodeStatus } from "@quorumbook/system";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { writeExamples } from "../support/examples.ts";
import { expectStatus, Http } from "../support/http.ts";
import { PASSWORD, type Person, personOf, type Session, World } from "../support/people.ts";
import { startVariant, WITH_ADMIN } from "../support/system.ts";
import { messages } from "../suites/sockets.ts";
import { tourAuth } from "./auth-tour.ts";
import { Coverage } from "./coverage.ts";
import { tourFeeds } from "./feeds-tour.ts";
import { tourMarkets } from "./markets-tour.ts";
import { tourTeams } from "./teams-tour.ts";
import { tourCashier, tourMoney } from "./money-tour.ts";
import { tourMultiples } from "./multiples-tour.ts";
import { onlookersAt } from "./onlookers.ts";
import { tourPersons } from "./persons-tour.ts";
import { refuseFutureIndex, tourRefusals } from "./refusals-tour.ts";
import { makeLeader, tourRoutes } from "./routes-tour.ts";
import {
  ANSWER_HEADERS,
  CLIENT_MESSAGES,
  CODES_ELSEWHERE,
  MESSAGES_ELSEWHERE,
  REQUEST_HEADERS,
  ROUTES,
  ROUTES_ELSEWHERE,
} from "./rows.ts";
import { tourSite } from "./site-tour.ts";
import { tourSocket } from "./socket-tour.ts";
import type { Stop } from "./stop.ts";

/** Each stop needs names of its own, and the reference shows them in its examples. */
const TOWNS = ["Bristol", "Cardiff", "Dundee", "Exeter", "Galway", "Leeds", "Oxford", "Preston", "York"];
const NODES = ["node1", "node2", "node3"] as const;
const docs = (name: string): string =>
  readFileSync(join(import.meta.dirname, "../../../../docs", name), "utf8");

export function tourSuite(world: () => World): void {
  describe("the whole interface", () => {
    const logBook = new Coverage();
    let status: readonly NodeStatus[];
    let operator: Person;

    beforeAll(async () => {
      status = await world().system.status();
      operator = await createOperator(world());
    });
    afterAll(writeExamples);

    it("of auth-server is as described", async () => {
      await tourAuth(world(), new Http(world().system.port, undefined, logBook));
    });

    for (const leader of NODES) {
      it(`is the same at every node while ${leader} leads`, { timeout: 90_000 }, async () => {
        await makeLeader(operator.http, leader);
        const waits: Promise<void>[] = [];
        for (const asked of NODES) {
          const node = status.find(({ nodeId }) => nodeId === asked)!;
          const anyone = new Http(node.httpPort, undefined, logBook);
          const bettor = await world().bettor();
          const stop: Stop = {
            name: TOWNS[NODES.indexOf(leader) * NODES.length + NODES.indexOf(asked)]!,
            leader,
            node,
            anyone,
            bettor: anyone.as(bettor.token),
            bettorToken: bettor.token,
            admin: anyone.as(world().admin.token),
            adminToken: world().admin.token,
            operator: anyone.as(operator.token),
            logBook,
          };
          const onlookers = await onlookersAt(stop);
          waits.push(refuseFutureIndex(stop));
          await tourRoutes(stop);
          await tourMarkets(stop);
          await tourMultiples(stop);
          await tourFeeds(stop);
          await tourTeams(stop);
          await tourPersons(stop);
          await tourMoney(stop);
          await tourRefusals(stop);
          await tourSocket(stop);
          await onlookers.disposeAsync();
        }
        await Promise.all(waits);
      });
    }

    it("of a book with a cashier is as described", { timeout: 90_000 }, async () => {
      const system = await startVariant({ ...WITH_ADMIN, ...bareCashier(), QUORUMBOOK_NODES: "1" });
      const own = await World.of(system);
      const [node] = await system.status();
      const [anyone, bettor] = [new Http(node!.httpPort, undefined, logBook), await own.bettor()];
      await tourCashier({
        name: TOWNS[0]!,
        node: node!,
        bettor: anyone.as(bettor.token),
        bettorToken: bettor.token,
        admin: anyone.as(own.admin.token),
        adminToken: own.admin.token,
        logBook,
      });
    });

    it("of a site's book is as described", { timeout: 90_000 }, async () => {
      const rules = JSON.stringify({ site: { coins: "gems", stake: 100 } });
      const settings = {
        QUORUMBOOK_RULES: rules,
        QUORUMBOOK_REGISTRATION: "closed",
        QUORUMBOOK_NO_BACKUP: "1",
      };
      const system = await startVariant({ ...WITH_ADMIN, ...settings, QUORUMBOOK_NODES: "1" });
      const key = (await system.command(["site-key"])).trim();
      await tourSite(new Http(system.port, key, logBook));
    });

    it("has no row that the tour missed", async () => {
      const routesAt = async (path: string): Promise<string[]> => {
        const { body } = await world().anyone.get<{ paths: Record<string, Record<string, unknown>> }>(path);
        return Object.entries(body.paths).flatMap(([route, methods]) =>
          Object.keys(methods).map((method) => `${method.toUpperCase()} ${route}`),
        );
      };
      const served = [
        ...(await routesAt("/api/openapi.json")),
        ...(await routesAt("/api/auth/openapi.json")),
      ];
      expect(served.toSorted()).toEqual(ROUTES.toSorted());
      const elsewhere = Object.keys(ROUTES_ELSEWHERE);
      expect(missing(ROUTES, logBook.routes, elsewhere)).toEqual([]);

      const listed = [...docs("reference/errors.md").matchAll(/^\| `([a-z_]+)` \| \d{3}/gm)].map(
        ([, code]) => code!,
      );
      expect(missing(listed, logBook.codes, Object.keys(CODES_ELSEWHERE))).toEqual([]);
      expect(missing(logBook.codes, listed)).toEqual([]);

      expect(missing(CLIENT_MESSAGES, logBook.said)).toEqual([]);
      const described = [...Object.keys(messages), "betRejected"];
      expect(missing(described, logBook.heard, Object.keys(MESSAGES_ELSEWHERE))).toEqual([]);
      expect(missing(logBook.heard, described)).toEqual([]);

      expect(missing(REQUEST_HEADERS, logBook.requestHeaders)).toEqual([]);
      expect(missing(ANSWER_HEADERS, logBook.answerHeaders)).toEqual([]);
    });

    it("has no row that the documentation leaves out", () => {
      const routes = docs("reference/routes.md") + docs("reference/account-routes.md");
      const headings = (page: string): string[] => page.match(/(?<=^### ).*/gm) ?? [];
      expect(missing(ROUTES, headings(routes))).toEqual([]);
      const types = [...CLIENT_MESSAGES, ...Object.keys(messages)];
      expect(missing(types, headings(docs("reference/messages.md")))).toEqual([]);
      const headers = routes.toLowerCase().match(/(?<=^- `)[\w-]+(?=`)/gm) ?? [];
      // A standard header needs no documentation.
      expect(missing([...REQUEST_HEADERS, ...ANSWER_HEADERS], headers, ["www-authenticate"])).toEqual([]);
    });
  });
}

/** The wanted items that are in none of the other lists. */
function missing(wanted: Iterable<string>, ...found: readonly Iterable<string>[]): string[] {
  const all = new Set(found.flatMap((some) => [...some]));
  return [...new Set(wanted)].filter((one) => !all.has(one));
}

async function createOperator(world: World): Promise<Person> {
  const person = await world.bettor();
  const made = await world.admin.http.send("PATCH", `/api/auth/users/${person.id}`, { role: "operator" });
  expectStatus(made, 200);
  const credentials = { username: person.username, password: PASSWORD };
  const login = await world.anyone.post<Session>("/api/auth/login", credentials);
  return personOf(world.anyone, login.body);
}
