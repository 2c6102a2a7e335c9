// What auth-server adds to `quorumbook check`: its database and disk, the keys that end, its mail and its certificate.
import { setTimeout as pause } from "node:timers/promises";
import {
  ACCOUNTS_UNCHECKED,
  CallError,
  type Item,
  freeBytesIn,
  type Jobs,
  judgeDisk,
  minuteOf,
  NOTICE_MS,
  itemOf,
  type SiteSetup,
} from "@quorumbook/server-kit";
import type { AuthConfig } from "../config.ts";
import { StoreError } from "../errors.ts";
import type { Server } from "../http/fastify-types.ts";
import type { Services } from "../services.ts";
import type { ProgramKey } from "../tokens/program-key.ts";
import { judgeAudience, mailJudge } from "./mail-findings.ts";
import { judgePage } from "./page-certificate.ts";

const KEYS_MAX = 200;
const STAFF_MAX = 1_000;
/** A node waits four seconds. It would blame auth-server for a database that hangs. */
const DATABASE_MS_MAX = 3_000;
const BOOK_MS_MAX = 1_000;

interface Stored {
  readonly items: readonly Item[];
  readonly setup?: SiteSetup;
}

const NO_DATABASE = itemOf(
  "no-database",
  "The user database does not respond, or rejects writes. Nobody can log in.",
  "Start the database that DATABASE_URL names, and make sure that it has free space and can be reached. The book then resumes automatically. For the exact error, see quorumbook logs auth.",
);

const UNREAD: Stored = { items: [NO_DATABASE, ACCOUNTS_UNCHECKED] };

/** The entry point hides this path. */
export function findingsRoute(
  app: Server,
  services: Services,
  { dataDir, misspelt = [], caddyHost }: Partial<Pick<AuthConfig, "dataDir" | "misspelt" | "caddyHost">>,
  jobs: Jobs | undefined,
): void {
  const { pageOrigin, outbox, accounts } = services;
  const judgeMail = outbox && mailJudge(outbox, accounts.clock);
  app.post("/internal/check", { schema: { hide: true } }, async () => {
    const [{ items, setup }, ...others] = await Promise.all([
      Promise.race([ofDatabase(services, app.log), pause(DATABASE_MS_MAX, UNREAD, { ref: false })]),
      dataDir === undefined ? [] : freeBytesIn(dataDir).then((free) => judgeDisk("auth-server", free)),
      // Each node judges its own machine's Caddy.
      caddyHost === undefined ? judgePage(pageOrigin, accounts.clock()) : [],
      judgeMail?.() ?? [],
      services.databaseServers?.findings() ?? [],
    ]);
    const known = [...(jobs?.findings() ?? []), ...misspelt, ...services.sharedAddresses.findings()];
    return { items: [...others.flat(), ...items, ...known], setup };
  });
}

async function ofDatabase(services: Services, log: Server["log"]): Promise<Stored> {
  try {
    await services.accounts.users.tryWrite();
    const items = [
      ...(await ofKeys(services)),
      ...(await judgeAudience(services)),
      ...(await ofNews(services)),
    ];
    return { items, setup: await setupOf(services) };
  } catch (error) {
    // A missing table must not hide the other findings, or be blamed on this server.
    if (!(error instanceof StoreError)) log.error({ err: error }, "the check cannot use the database");
    return UNREAD;
  }
}

async function setupOf({ site, accounts, competitions }: Services): Promise<SiteSetup> {
  const { dismissedAdvice = [], ...fields } = await site.read();
  const staff = await accounts.users.list({ onlyStaff: true, limit: STAFF_MAX });
  // Nobody has the password of the feeds' account, so it approves nothing.
  const ofFeeds = new Set((await competitions.accounts()).map(({ id }) => id));
  return {
    empty: Object.entries(fields).flatMap(([name, value]) => (value === null ? name : [])),
    admins: staff.filter(({ id, role, disabled }) => role === "admin" && !disabled && !ofFeeds.has(id))
      .length,
    dismissed: dismissedAdvice,
  };
}

/** Without a receiver, the hold keeps nothing back. */
async function ofNews({ news }: Services): Promise<Item[]> {
  if (news.readBulletin === undefined || (await news.receivers.isEmpty())) return [];
  const read = news.readBulletin().catch((error: unknown) => {
    if (!(error instanceof CallError)) throw error;
  });
  // The nodes report a book that does not respond. It must not look like a database that hangs.
  const bulletin = await Promise.race([read, pause(BOOK_MS_MAX, undefined, { ref: false })]);
  if (!bulletin || (await news.hold.sendsFrom(bulletin.restoredAs)) !== undefined) return [];
  return [
    itemOf(
      "news-held",
      "Notifications have been off since the restore, and stay off until an admin resumes them.",
      "Make sure that the old system no longer runs. Then sign in as an admin, and press Resume notifications under Club, Settings.",
    ),
  ];
}

/** The demonstration makes short-lived keys for itself, and nobody has to replace them. */
const OF_DEMONSTRATION = "Demonstration";

/** A key that has expired is reported until somebody ends it, or a later key of its name is used. */
async function ofKeys({ programKeys, accounts }: Services): Promise<Item[]> {
  const now = accounts.clock();
  const keys = await programKeys.listUsedByStaff(KEYS_MAX);
  const isReplaced = (key: ProgramKey, at: number): boolean =>
    keys.slice(at + 1).some(({ name, scope }) => name === key.name && scope === key.scope);
  return keys
    .filter((key, at) => key.expiresAt - now <= NOTICE_MS && !isReplaced(key, at))
    .filter(({ name }) => name !== OF_DEMONSTRATION)
    .map(({ id, name, expiresAt }) => {
      const ends = expiresAt > now ? "ends" : "has ended";
      const remedy =
        name === "QUORUMBOOK_FEEDS"
          ? "Restart the system, which gives its feeds a new key."
          : `Give its program a new key, and run quorumbook keys end ${id}.`;
      return itemOf(
        "key-ends",
        `The key "${name}" ${ends} at ${minuteOf(expiresAt)}.`,
        remedy,
        `${id} ${ends}`,
      );
    });
}
