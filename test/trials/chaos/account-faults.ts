// Faults behind auth-server. Bets must go on, and each request must get its answer or a 503 that says to try again.
import assert from "node:assert/strict";
import type { HttpClient } from "@quorumbook/client";
import { CommandError } from "@quorumbook/system/command";
import type { Fault } from "./faults.ts";

/** Often enough to fill a pool of ten within a second. */
const REQUEST_EVERY_MS = 100;
const EXPECTED = new Set(["ok", "invalid_credentials", "overloaded"]);

export const accountFaults: readonly Fault[] = [
  withVisitors(
    "slow-name-server",
    "the name of the accounts' database resolves too slowly",
    "slowNameServer",
  ),
  withVisitors("full-pool", "all of auth-server's database connections wait for a lock", "fillPool"),
];

function withVisitors(name: string, says: string, fault: "slowNameServer" | "fillPool"): Fault {
  return {
    name,
    says,
    needs: ["database"],
    holdMs: [5_000, 8_000],
    async begin(system) {
      const { database, entry } = system;
      const http = (await system.operator()).at(entry);
      assert(database !== undefined);
      const heal = await database[fault]();
      const visits: Promise<Visit>[] = [];
      const timer = setInterval(() => visits.push(visit(http, visits.length)), REQUEST_EVERY_MS);
      return {
        what: "auth-server",
        heal: async () => {
          clearInterval(timer);
          await heal();
        },
        longestWaitMs: async () => {
          const ended = await Promise.all(visits);
          const wrong = ended.find(({ code }) => !EXPECTED.has(code));
          if (wrong)
            throw new CommandError(`${name}: a request ended with ${wrong.code} after ${wrong.ms} ms`);
          return Math.max(...ended.map(({ ms }) => ms));
        },
      };
    },
  };
}

interface Visit {
  readonly code: string;
  readonly ms: number;
}

/** Every fifth request is a login; the others read the list of users. */
async function visit(http: HttpClient, number: number): Promise<Visit> {
  const began = performance.now();
  const body = { username: `visitor${number}`, password: "nobody has this password" };
  const answer =
    number % 5 === 0
      ? await http.post("/api/auth/login", { body, retries: 0 })
      : await http.get("/api/auth/users", { retries: 0 });
  return { code: answer.ok ? "ok" : answer.problem.code, ms: Math.round(performance.now() - began) };
}
