import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { accountsSecretsFile, createBackupKey } from "@quorumbook/server-kit";
import { freePort, newFolder } from "@quorumbook/test-support";
import { vi } from "vitest";
import { broken, damage, type JobFaults } from "../../server-kit/test/job-faults.ts";
import { Alarm } from "../src/check/alarm.ts";
import { readConfig } from "../src/config.ts";
import { createAuthServer } from "../src/serve.ts";

/** No book and no mail server answer at its addresses. Its jobs have nothing to send them. */
export async function authWithAllJobs() {
  const dataDir = newFolder();
  const nowhere = `127.0.0.1:${await freePort()}`;
  const config = readConfig({
    QUORUMBOOK_AUTH_PORT: "0",
    QUORUMBOOK_AUTH_DATA: dataDir,
    QUORUMBOOK_BACKUP_KEY: (await createBackupKey()).publicKey,
    QUORUMBOOK_BOOK_URL: `http://${nowhere}`,
    QUORUMBOOK_SMTP_URL: `smtp://${nowhere}`,
    QUORUMBOOK_MAIL_FROM: "book@example.org",
    QUORUMBOOK_ORIGIN: `http://${nowhere}`,
  });
  const server = await createAuthServer({ config, logger: false, onFatal: broken });
  return { dataDir, server, url: await server.app.listen({ host: "127.0.0.1", port: 0 }) };
}

type Parts = { readonly auth: { readonly dataDir: string } };

const without =
  (table: string) =>
  ({ auth }: Parts) => {
    const rename = (from: string, to: string) =>
      // The server may be in a transaction.
      vi.waitFor(() => {
        const database = new DatabaseSync(join(auth.dataDir, "accounts.sqlite"));
        try {
          database.exec(`alter table ${from} rename to ${to}`);
        } finally {
          database.close();
        }
      }, 60_000);
    return rename(table, "away").then(() => ({ repair: () => rename("away", table) }));
  };

export const AUTH_FAULTS: JobFaults<Parts> = {
  "jobs.ts": {
    alarm: () => vi.spyOn(Alarm.prototype, "look").mockImplementation(broken),
    news: without("news_receivers"),
    links: without("person_marks"),
    journal: without("journal_batches"),
  },
  "serve.ts": { keys: ({ auth }) => damage(accountsSecretsFile(auth.dataDir)) },
  "backup/roll-call.ts": { "roll-call": without("journal_entries") },
  "guards/account-guards.ts": { guards: without("site") },
};
