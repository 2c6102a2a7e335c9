// Builds the routes' dependencies from a store, keys and a clock.
import { HASH_THREADS } from "@quorumbook/server-kit";
import { type Accounts, HASHES_WAITING_MAX, REGISTRATIONS_WAITING_MAX } from "./accounts/accounts.ts";
import { AddressQueue } from "./accounts/address-queue.ts";
import { type AttemptLimiter, attemptLimiter } from "./accounts/attempt-limiter.ts";
import { type FamiliarAddresses, familiarAddresses } from "./accounts/familiar-addresses.ts";
import { knownDevices } from "./accounts/known-devices.ts";
import { WRONG_LOGINS_MAX } from "./accounts/log-in.ts";
import { type SharedAddresses, sharedAddresses } from "./check/shared-address.ts";
import type { AuditLog } from "./storage/audit-log.ts";
import { type Competitions, sqlCompetitions } from "./competitions/competitions.ts";
import { type Launcher, launcherAt } from "./competitions/launcher.ts";
import type { AuthConfig } from "./config.ts";
import { AccountGuards } from "./guards/account-guards.ts";
import { type Invitations, sqlInvitations } from "./invitations/invitations.ts";
import type { KeyRepository } from "./tokens/program-key.ts";
import { type Outbox, smtpOutbox } from "./mail/outbox.ts";
import { type Destinations, sqlDestinations } from "./destinations/destinations.ts";
import { type Notes, sqlNotes } from "./notes/notes.ts";
import { type ShownNames, sqlShownNames } from "./names/shown-names.ts";
import { type BookReader, bookReader } from "./news/book-reader.ts";
import { createNews, type News } from "./news/news.ts";
import { type FlowCookies, flowCookies } from "./oidc/flow-cookies.ts";
import { type Identities, sqlIdentities } from "./oidc/identities.ts";
import { openIdProvider, type Provider } from "./oidc/provider.ts";
import type { PasswordHasher } from "./passwords/password-hasher.ts";
import { workQueue } from "./passwords/work-queue.ts";
import { askAtGateway, bookOfPersons } from "./persons/book-of-persons.ts";
import { createLinker, type Linker } from "./persons/linker.ts";
import { type Marks, sqlMarks } from "./persons/marks.ts";
import { WaitingQuestions } from "./persons/waiting-questions.ts";
import { type Recovery, sqlRecovery } from "./recovery/recovery.ts";
import { createSecondFactors, type SecondFactors } from "./second-factor/second-factors.ts";
import type { CookieSecrets } from "./rotation/cookie-secrets.ts";
import type { SessionRepository } from "./sessions/session-repository.ts";
import { type LinkPreviews, linkPreviews } from "./site/link-preview.ts";
import { type SiteStore, sqlSiteStore } from "./site/site.ts";
import type { SqlDatabase } from "./storage/schema.ts";
import { sqlAuditLog } from "./storage/sql-audit.ts";
import { sqlKeyRepository } from "./storage/sql-key-repository.ts";
import { sqlRefreshTokenRepository } from "./storage/sql-refresh-token-repository.ts";
import { sqlSecondFactorRepository } from "./second-factor/sql-second-factor-repository.ts";
import { sqlSessionRepository } from "./storage/sql-session-repository.ts";
import { sqlUserRepository } from "./users/sql-user-repository.ts";
import { sqlTickets, type Tickets } from "./tickets/tickets.ts";
import { type AccessTokens, createAccessTokens } from "./tokens/access-tokens.ts";
import { createRefreshTokens, type RefreshTokens } from "./tokens/refresh-tokens.ts";
import type { SigningKey } from "./tokens/signing-keys.ts";
import type { Clock } from "./units.ts";
import { type Challenge, NO_CHALLENGE } from "./http/challenge.ts";
import { createMetrics, type Metrics } from "./http/metrics.ts";
import { type HasLongLimits, longLimitsWithoutMoney, NO_LONG_LIMITS } from "./sessions/long-sessions.ts";
import { Room } from "./room/room.ts";

/** Renewals of one session a minute. Each reload of the page needs one. */
const RENEWALS_MAX = 60;

export interface Services {
  readonly accounts: Accounts;
  readonly accessTokens: AccessTokens;
  readonly refreshTokens: RefreshTokens;
  readonly sessions: SessionRepository;
  readonly hasLongLimits: HasLongLimits;
  readonly programKeys: KeyRepository;
  readonly audit: AuditLog;
  readonly databaseServers: SqlDatabase["servers"];
  readonly secondFactors: SecondFactors;
  readonly guards: AccountGuards;
  readonly registration: AuthConfig["registration"];
  readonly invitations: Invitations;
  /** Undefined unless the book is a room. */
  readonly room: Room | undefined;
  readonly tickets: Tickets;
  readonly recovery: Recovery;
  readonly site: SiteStore;
  readonly competitions: Competitions;
  /** Undefined if nothing runs feeds next to this server. */
  readonly launcher: Launcher | undefined;
  readonly previewOf: LinkPreviews;
  readonly notes: Notes;
  readonly destinations: Destinations;
  readonly shownNames: ShownNames;
  /** Undefined without a mail server, or without the origin that links start with. */
  readonly outbox: Outbox | undefined;
  /** Undefined unless the settings name the entry point. */
  readonly readBook: BookReader | undefined;
  readonly news: News;
  readonly provider: Provider | undefined;
  readonly identities: Identities;
  readonly marks: Marks;
  readonly linker: Linker;
  /** Undefined if this server asks the book itself, or is a trial. */
  readonly waitingQuestions: WaitingQuestions | undefined;
  readonly flows: FlowCookies;
  /** The configured origin of the page, such as `https://bets.example`. */
  readonly pageOrigin: string | undefined;
  readonly passwordLengthMin: number;
  /** Wrong logins and wrong current passwords. */
  readonly wrongAttempts: AttemptLimiter;
  readonly addressQueue: AddressQueue;
  /** From where each account has been logged in to. */
  readonly familiar: FamiliarAddresses;
  readonly sharedAddresses: SharedAddresses;
  readonly challenge: Challenge;
  readonly metrics: Metrics;
}

export interface ServiceParts {
  readonly config: Pick<
    AuthConfig,
    | "issuer"
    | "audience"
    | "accessLifetime"
    | "sessionIdle"
    | "realMoneySessionIdle"
    | "sessionLifetime"
    | "longSessions"
    | "adminsNeedSecondFactor"
    | "adminsMayPromote"
    | "paymentsNeedTwo"
    | "registration"
    | "room"
    | "mail"
    | "news"
    | "provider"
    | "site"
    | "pageOrigin"
    | "passwordLengthMin"
    | "rateLimit"
    | "runningFile"
    | "isTrial"
  >;
  readonly database: SqlDatabase;
  readonly keys: readonly SigningKey[];
  /** 256 bits that sign device cookies, derive refresh tokens and the key for push, and seal the flows of OpenID Connect. */
  readonly deviceSecret: Buffer;
  /** After a rotation, these take over all of that but push, because browsers bind their subscriptions to its key. */
  readonly cookieSecrets?: CookieSecrets;
  readonly hasher: PasswordHasher;
  readonly clock: Clock;
  readonly challenge?: Challenge;
  /** Refuses a sign-up by throwing. */
  readonly beforeSignUp?: () => Promise<void>;
}

export function createServices(parts: ServiceParts): Services {
  const { config, database, keys, deviceSecret, hasher, clock, challenge = NO_CHALLENGE } = parts;
  const cookieSecrets: CookieSecrets = parts.cookieSecrets ?? (() => [deviceSecret]);
  const hashing = workQueue({ concurrent: HASH_THREADS, waiting: HASHES_WAITING_MAX });
  const guards = new AccountGuards(config, database);
  const programKeys = sqlKeyRepository(database);
  const metrics = createMetrics(hashing, programKeys);
  const { issuer, audience, accessLifetime: lifetime, pageOrigin } = config;
  const accessTokens = createAccessTokens(keys, { issuer, audience, lifetime, clock });
  const outbox = pageOrigin === undefined ? undefined : config.mail && smtpOutbox(config.mail);
  const { bookUrl, origins } = config.news;
  const readBook = bookUrl === undefined ? undefined : bookReader(bookUrl, accessTokens);
  const hasRealMoney = (): boolean => guards.hasRealMoney;
  const hasLongLimits = config.longSessions
    ? longLimitsWithoutMoney(readBook, clock, hasRealMoney)
    : NO_LONG_LIMITS;
  const waitingQuestions =
    bookUrl === undefined && config.isTrial !== true ? new WaitingQuestions(hasRealMoney) : undefined;
  const askAboutPersons =
    bookUrl === undefined
      ? waitingQuestions?.ask.bind(waitingQuestions)
      : askAtGateway(bookUrl, accessTokens);
  return {
    databaseServers: database.servers,
    accounts: {
      users: sqlUserRepository(database, parts.beforeSignUp),
      hasher,
      hashing,
      registering: workQueue({ concurrent: 1, waiting: REGISTRATIONS_WAITING_MAX }),
      devices: knownDevices(cookieSecrets, clock),
      clock,
    },
    accessTokens,
    refreshTokens: createRefreshTokens(
      sqlRefreshTokenRepository(database),
      cookieSecrets,
      {
        get idle() {
          return (guards.hasRealMoney ? config.realMoneySessionIdle : undefined) ?? config.sessionIdle;
        },
        longest: config.sessionLifetime,
        renewals:
          config.rateLimit === 0 ? Number.POSITIVE_INFINITY : Math.ceil(RENEWALS_MAX * config.rateLimit),
      },
      clock,
      () => metrics.refreshReuses.inc(),
      hasLongLimits,
    ),
    hasLongLimits,
    sessions: sqlSessionRepository(database),
    programKeys,
    audit: sqlAuditLog(database),
    secondFactors: createSecondFactors(sqlSecondFactorRepository(database), guards, clock),
    guards,
    registration: config.registration,
    invitations: sqlInvitations(database),
    room: config.room && new Room(sqlInvitations(database), deviceSecret, config.room.hostKey),
    tickets: sqlTickets(database, clock),
    recovery: sqlRecovery(database, config.pageOrigin),
    site: sqlSiteStore(database, config.site),
    competitions: sqlCompetitions(database),
    launcher: config.runningFile === undefined ? undefined : launcherAt(config.runningFile),
    previewOf: linkPreviews(bookUrl),
    notes: sqlNotes(database),
    destinations: sqlDestinations(database),
    shownNames: sqlShownNames(database),
    outbox,
    readBook,
    news: createNews({ database, clock, secret: deviceSecret, outbox, pageOrigin, origins, readBook }),
    provider: config.provider && openIdProvider(config.provider),
    identities: sqlIdentities(database),
    marks: sqlMarks(database),
    linker: createLinker(database, askAboutPersons && bookOfPersons(askAboutPersons), clock),
    waitingQuestions,
    flows: flowCookies(cookieSecrets, clock),
    pageOrigin,
    passwordLengthMin: config.passwordLengthMin,
    wrongAttempts: attemptLimiter(Math.ceil(WRONG_LOGINS_MAX * config.rateLimit), clock),
    addressQueue: new AddressQueue(Math.ceil(WRONG_LOGINS_MAX * config.rateLimit), clock),
    familiar: familiarAddresses(),
    sharedAddresses: sharedAddresses(pageOrigin, clock),
    challenge,
    metrics,
  };
}
