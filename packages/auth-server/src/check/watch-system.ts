import { CallError, type Finding, problemOf } from "@quorumbook/server-kit";
import type { FastifyBaseLogger } from "fastify";
import type { Services } from "../services.ts";
import { Alarm } from "./alarm.ts";

const NO_NODE = problemOf(
  "members",
  "no answer",
  "No node answers through the entry point.",
  "Start the nodes and the entry point, and read their logs.",
);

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
      readBook<{ readonly findings: readonly Finding[] }>("/api/cluster/check", "operator").then(
        ({ findings }) => findings,
        (error: unknown) => {
          if (error instanceof CallError) return [NO_NODE];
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
