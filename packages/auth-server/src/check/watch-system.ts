import { CallError, type Item, noNode, NOTHING_CHECKED } from "@quorumbook/server-kit";
import type { FastifyBaseLogger } from "fastify";
import type { Services } from "../services.ts";
import { Alarm } from "./alarm.ts";

/** Other auth-servers see a change within so many looks. It takes four for the same change to come again. */
const LOOKS_OF_A_TURN = 3;

/** Without mail or the book's address, there is no alarm. */
export function systemAlarm(
  { readBook, outbox, site, recovery, tickets, accounts }: Services,
  everyMs: number,
  log: FastifyBaseLogger,
): Alarm | undefined {
  if (readBook === undefined || outbox === undefined) return undefined;
  return new Alarm({
    findings: () =>
      readBook<{ readonly items: readonly Item[] }>("/api/cluster/check", "operator").then(
        ({ items }) => items,
        (error: unknown) => {
          if (error instanceof CallError) return [noNode("through the gateway"), NOTHING_CHECKED];
          throw error;
        },
      ),
    audience: async () => ({
      siteName: (await site.read()).name,
      addresses: await recovery.addressesOfAdmins(),
    }),
    isMyTurn: (name) => tickets.takeTurn(name, 1, LOOKS_OF_A_TURN * everyMs),
    outbox,
    clock: accounts.clock,
    onFailure: (reason) => log.error({ reason }, "could not mail the check to an admin"),
  });
}
