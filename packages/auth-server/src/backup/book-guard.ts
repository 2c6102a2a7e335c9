// Compares the accounts with the book. Game nodes report its first customers, its guards, and whether it has ended, at a path
// that the entry point hides.
import { setTimeout as pause } from "node:timers/promises";
import { BOOK_VERSION_OF_RELEASE, type ConditionOf, ConfigError, refusalOf } from "@quorumbook/server-kit";
import type { FastifyRequest } from "fastify";
import { Type } from "typebox";
import type { AuthConfig } from "../config.ts";
import { isUnavailable, StoreError } from "../errors.ts";
import { SiteEndedError } from "../storage/ended/site-ended-error.ts";
import { SiteStanding } from "../storage/ended/site-standing.ts";
import { type AccountGuards, ReportedGuards } from "../guards/account-guards.ts";
import { bearerOf } from "../http/authenticate.ts";
import type { Server } from "../http/fastify-types.ts";
import { ProblemError } from "../http/problem.ts";
import { guarded } from "../storage/guard.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import { beginningOf, haveLost } from "./lost-accounts.ts";
import { RollbackWatch } from "./rollback-watch.ts";

const Whole = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
const AuditRow = Type.Optional(Type.Object({ id: Whole, at: Whole }));
const Position = Type.Object({ baseline: Whole, change: AuditRow, revocation: AuditRow });

/** A node that has not caught up with the book names no customers. */
const Report = Type.Object({
  customers: Type.Optional(Type.Array(Type.String({ maxLength: 64 }), { maxItems: 100 })),
  bookId: Type.Optional(Type.String({ pattern: "^[0-9a-f]{16}$" })),
  hasEnded: Type.Optional(Type.Boolean()),
  /** It is missing until the cluster has compared itself with its backup. */
  isBehindBackup: Type.Optional(Type.Boolean()),
  lacksLeader: Type.Optional(Type.Boolean()),
  guards: Type.Optional(ReportedGuards),
  accounts: Type.Optional(Type.Object({ seen: Position, isLeader: Type.Boolean() })),
});

const AskedUsers = Type.Object({ userIds: Type.Array(Type.String({ maxLength: 64 }), { maxItems: 1_000 }) });

/** Nodes report every two seconds. This also outlasts an election. */
const LIVES_ON_MS = 6_000;

/** A sign-up right after a first start waits this long for the first report. */
const SIGN_UP_WAIT_MS = 3_000;
const SIGN_UPS = new Set(["/api/auth/register", "/api/auth/room/join", "/api/auth/oidc/finish"]);

/** Nodes and probes need these while the server waits for the book. */
const ALWAYS_SERVED = new Set(["/internal/book", "/internal/release", "/healthz", "/metrics"]);

type AuthAction = "signIn" | "accounts" | "apiKey";
type AuthCondition = ConditionOf<AuthAction>;

const unavailable = (detail: string): Error =>
  new ProblemError({ code: "overloaded", detail, retryAfter: 10 });

const notCompared = (): Error =>
  new ProblemError({
    code: "overloaded",
    detail: "The accounts have not yet been compared with the book. Try again.",
    retryAfter: 1,
  });

const REFUSALS: Readonly<Record<AuthCondition, () => Error>> = {
  fenced: () => new SiteEndedError(),
  // No backup would get the change, so a restore would undo it, and bring a revoked key back.
  behindBackup: () =>
    unavailable(
      "This cluster is behind its backup, so accounts cannot be changed until the operator has repaired it.",
    ),
  revocationLost: () =>
    unavailable("The user database was reverted, so accounts are locked until the operator has repaired it."),
};

export interface BookGuardOptions {
  readonly config: Pick<AuthConfig, "dataDir" | "databaseUrl" | "awaitsBook">;
  readonly database: SqlDatabase;
  readonly guards: AccountGuards;
  /** The leader must fetch this server's questions about persons. */
  readonly hasQuestions?: boolean;
  /** It must succeed once before the server takes requests. Until then, an empty database stays fit for a restore. */
  readonly beforeServing: () => Promise<void>;
  readonly onFatal: (error: Error) => void;
}

export class BookGuard {
  readonly #options: BookGuardOptions;
  readonly standing: SiteStanding;
  readonly rollback: RollbackWatch;
  #isWaiting = true;
  #opening: Promise<void> | undefined;
  /** The book's first customer, once book and accounts have agreed. From then on, no report can stop this process. */
  #agreedOn: string | undefined;
  /** A node has named the book's first customers, if any, and these accounts do not lack them. */
  #isCompared = false;
  readonly #compared = Promise.withResolvers<void>();
  #livesUntil = 0;
  #behindUntil = 0;
  #servesUntil = 0;

  constructor(options: BookGuardOptions) {
    this.#options = options;
    this.rollback = new RollbackWatch(options.database);
    this.standing = new SiteStanding(
      options.config.dataDir,
      options.config.awaitsBook === true || options.guards.hasRealMoney,
    );
  }

  /** Whether a node has just reported a book that can take bets. */
  get isBookAlive(): boolean {
    return performance.now() < this.#livesUntil;
  }

  /** A stale copy of the nodes may report here too, and must not stop a cluster that serves. */
  get #isBehindBackup(): boolean {
    const now = performance.now();
    return now < this.#behindUntil && now >= this.#servesUntil;
  }

  /** Only accounts without a customer wait for the book. So logins do not depend on the nodes. */
  async start(): Promise<void> {
    if (this.#options.config.awaitsBook !== true || (await this.#hasCustomers())) await this.#open();
  }

  async #hasCustomers(): Promise<boolean> {
    const { database } = this.#options;
    const bettors = database.queries.selectFrom("users").select("id").where("role", "=", "bettor");
    return (await guarded(database, () => bettors.limit(1).execute())).length > 0;
  }

  /** Accounts without a customer may be a new book's, or take the place of lost ones. Only the book knows. */
  async #awaitsComparison(): Promise<boolean> {
    return !this.#isCompared && !(await this.#hasCustomers());
  }

  async hasLost(customer: string | undefined): Promise<boolean> {
    const { database } = this.#options;
    return haveLost(await guarded(database, () => beginningOf(database.queries)), customer);
  }

  /** The database may be emptied while this server runs. A newcomer there would block its restore, or be lost with it. */
  async requireAccounts(): Promise<void> {
    if (await this.#awaitsComparison()) throw notCompared();
    if (this.#agreedOn !== undefined && (await this.hasLost(this.#agreedOn)))
      throw new StoreError("STORE_UNAVAILABLE", "the database has lost its accounts, so nobody can sign up");
  }

  /** Every way to a token or to a change is a write, and passes here, as does every API key. @throws SiteEndedError, ProblemError */
  async admit(request: FastifyRequest): Promise<void> {
    const action = actionOf(request);
    if (action === undefined) return;
    if (action === "accounts") await this.standing.awaitFirstReport();
    if (SIGN_UPS.has(request.routeOptions.url ?? "") && (await this.#awaitsComparison()))
      await Promise.race([this.#compared.promise, pause(SIGN_UP_WAIT_MS, undefined, { ref: false })]);
    const condition = await this.refusal(action);
    if (condition !== undefined) throw REFUSALS[condition]();
  }

  /** Asks the table of conditions. @throws StoreError */
  async refusal(action: AuthAction): Promise<AuthCondition | undefined> {
    const ask = (revocationLost: boolean): AuthCondition | undefined => {
      const holds: Record<AuthCondition, boolean> = {
        fenced: this.standing.hasEnded,
        behindBackup: this.#isBehindBackup,
        revocationLost,
      };
      return refusalOf(action, { has: (condition) => holds[condition] });
    };
    // The database may be down, so it is read only if nothing else refuses.
    return ask(false) ?? ask(await this.rollback.isLocked());
  }

  addTo(app: Server): void {
    app.addHook("onRequest", async ({ url }) => {
      if (!this.#isWaiting || ALWAYS_SERVED.has(url)) return;
      throw notCompared();
    });
    // The book upgrades itself only once all auth servers run this release.
    app.post("/internal/release", { schema: { hide: true } }, async () => ({
      bookVersionMax: BOOK_VERSION_OF_RELEASE,
    }));
    app.post("/internal/missing", { schema: { hide: true, body: AskedUsers } }, async ({ body }) => ({
      userIds: await this.#missingAmong(body.userIds),
    }));
    app.post(
      "/internal/book",
      { schema: { hide: true, body: Report } },
      async ({
        body: { customers, guards: reported, lacksLeader, isBehindBackup, accounts, ...standing },
      }) => {
        if (isBehindBackup === true) this.#behindUntil = performance.now() + LIVES_ON_MS;
        if (isBehindBackup === false) this.#servesUntil = performance.now() + LIVES_ON_MS;
        // The first report releases the writes that wait for it, so the comparison comes first.
        let compared: Awaited<ReturnType<RollbackWatch["report"]>> | undefined;
        try {
          compared = await this.#compare(accounts, customers?.[0]);
        } finally {
          await this.standing.note(standing);
        }
        if (customers === undefined) return {};
        if (lacksLeader !== true && standing.hasEnded !== true)
          this.#livesUntil = performance.now() + LIVES_ON_MS;
        const { onFatal, guards } = this.#options;
        const withoutUser = (await this.#missingAmong(customers)).length;
        if (this.#agreedOn === undefined && (await this.hasLost(customers[0]))) {
          this.#isWaiting = true;
          onFatal(this.#loss());
        } else {
          if (this.#agreedOn === undefined && withoutUser > 0)
            app.log.warn({ withoutUser }, "customers of the book have no user here; see quorumbook check");
          this.#agreedOn ??= customers[0];
          if (reported !== undefined && standing.bookId !== undefined && standing.hasEnded !== true)
            await guards.note(standing.bookId, reported);
          await this.#open().catch((error: Error) => {
            // The node repeats its report, and a busy database may be free by then.
            if (isUnavailable(error)) throw error;
            onFatal(error);
          });
          this.#isCompared = true;
          this.#compared.resolve();
        }
        return {
          withoutUser,
          ...(compared && { accounts: compared }),
          isEmbedded: this.#options.database.kind === "sqlite",
          ...(this.#options.hasQuestions === true && { hasQuestions: true }),
          ...(guards.own.adminsNeedSecondFactor && { asksForPasskeys: true }),
        };
      },
    );
  }

  /** A database without the book's first customer is not an older copy, and must stay empty for a restore. */
  async #compare(accounts: Type.Static<typeof Report>["accounts"], customer: string | undefined) {
    if (accounts === undefined || customer === undefined || (await this.hasLost(customer))) return undefined;
    return await this.rollback.report(accounts.seen, accounts.isLeader);
  }

  async #open(): Promise<void> {
    this.#opening ??= this.#options.beforeServing().catch((error: unknown) => {
      this.#opening = undefined;
      throw error;
    });
    await this.#opening;
    this.#isWaiting = false;
  }

  async #missingAmong(customers: readonly string[]): Promise<readonly string[]> {
    const { database } = this.#options;
    const ids = customers.map(Number).filter(Number.isSafeInteger);
    if (ids.length === 0) return customers;
    const users = database.queries.selectFrom("users").select("id").where("id", "in", ids);
    const found = new Set((await guarded(database, () => users.execute())).map(({ id }) => String(id)));
    return customers.filter((id) => !found.has(id));
  }

  #loss(): ConfigError {
    return new ConfigError(
      this.#options.config.databaseUrl === undefined ? "QUORUMBOOK_AUTH_DATA" : "DATABASE_URL",
      "these accounts are newer than the book, and lack its customers. Correct the setting, or fill an empty database " +
        "with: quorumbook restore ADDRESS --accounts --key FILE. If there is no copy, run: quorumbook accept-lost-accounts",
    );
  }
}

/** Reading with an access token and signing out are always allowed. */
function actionOf(request: FastifyRequest): AuthAction | undefined {
  const { method, routeOptions } = request;
  const isRead = method === "GET" || method === "HEAD";
  if (!isRead && routeOptions.config.declared?.evenIfEnded !== true) return "accounts";
  if (!isRead && routeOptions.url !== "/api/auth/logout") return "signIn";
  return bearerOf(request).startsWith("qbk_") ? "apiKey" : undefined;
}
