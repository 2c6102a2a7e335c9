// All that auth-server does in the background. It runs apart from the game nodes, so no bet waits for it.
import type { Job } from "@quorumbook/server-kit";
import type { FastifyBaseLogger } from "fastify";
import { systemAlarm } from "./check/watch-system.ts";
import type { Services } from "./services.ts";
import { decisionMailer } from "./news/decision-mailer.ts";
import { type Pass, sendNews } from "./news/send-news.ts";
import { TRIM_EVERY_MS, trimJournal } from "./storage/journal/batches.ts";
import type { SqlDatabase } from "./storage/schema.ts";

/** @param newsEveryMs how often the book is asked for news, and the system is checked */
export function jobsOf(
  services: Services,
  database: SqlDatabase,
  newsEveryMs: number,
  log: FastifyBaseLogger,
): Job[] {
  const alarm = systemAlarm(services, newsEveryMs, log);
  const mailDecisions = decisionMailer();
  return [
    {
      name: "alarm",
      purpose: "check the system for the admins",
      subject: "accounts",
      everyMs: newsEveryMs,
      run: async () => await alarm?.look(),
    },
    {
      name: "news",
      purpose: "send the news",
      subject: "accounts",
      everyMs: newsEveryMs,
      isLong: true,
      async run(signal) {
        const pass: Pass = { services, signal, warn: (facts, text) => log.warn(facts, text) };
        await sendNews(pass);
        await mailDecisions(pass);
      },
    },
    {
      name: "links",
      purpose: "tell the book which accounts are linked",
      subject: "accounts",
      everyMs: 5_000,
      // A restored book takes bets at once, and may lack links. So the first run does not wait.
      busyMs: 20,
      retryMs: 500,
      // A book that starts with this server is away for a moment, which is no fault.
      quietMs: 30_000,
      run: () => services.linker.catchUp(),
    },
    {
      name: "journal",
      purpose: "trim the journal of the accounts",
      subject: "accounts",
      everyMs: TRIM_EVERY_MS,
      retryMs: 10_000,
      run: () => trimJournal(database, Date.now()),
    },
  ];
}
