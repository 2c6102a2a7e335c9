// Faults behind auth-server. Bets must go on, and each login must get its answer or a 503 that says to try again.
import assert from "node:assert/strict";
import { httpJson } from "@quorumbook/system/command";
import type { Fault } from "./faults.ts";

/** Often enough to fill a pool of ten within a second. */
const LOGIN_EVERY_MS = 100;

export const accountFaults: readonly Fault[] = [
  withLogins("slow-name-server", "the name of the accounts' database resolves too slowly", "slowNameServer"),
  withLogins("full-pool", "all of auth-server's database connections wait for a lock", "fillPool"),
];

function withLogins(name: string, says: string, fault: "slowNameServer" | "fillPool"): Fault {
  return {
    name,
    says,
    needs: ["database"],
    holdMs: [5_000, 8_000],
    async begin({ database, entry }) {
      assert(database !== undefined);
      const heal = await database[fault]();
      const logins: Promise<Login>[] = [];
      const timer = setInterval(() => logins.push(logIn(entry, `visitor${logins.length}`)), LOGIN_EVERY_MS);
      return {
        what: "auth-server",
        heal: async () => {
          clearInterval(timer);
          await heal();
        },
        longestWaitMs: async () => {
          const ended = await Promise.all(logins);
          const wrong = ended.filter(({ status }) => status !== 401 && status !== 503);
          assert.deepEqual(
            wrong,
            [],
            `${name}: logins were answered with ${wrong.map(({ status }) => status).join()}`,
          );
          return Math.max(...ended.map(({ ms }) => ms));
        },
      };
    },
  };
}

interface Login {
  /** 0 without an answer. */
  readonly status: number;
  readonly ms: number;
}

async function logIn(entry: string, username: string): Promise<Login> {
  const began = performance.now();
  const call = { method: "POST", body: { username, password: "nobody has this password" } };
  const { status } = await httpJson(`${entry}/api/auth/login`, call).catch(() => ({ status: 0 }));
  return { status, ms: performance.now() - began };
}
