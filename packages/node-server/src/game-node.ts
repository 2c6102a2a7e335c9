// A game node put together: machine, log, gateway, routes, sockets. `main.ts` gives it a replicated log and the
// real clock; tests a log in memory.
import type { KeyObject } from "node:crypto";
import type { RetiredKey, RulesChange } from "@quorumbook/betting-core";
import { SINCE } from "@quorumbook/betting-core/internal";
import { askTimeService, clientAddressBy, isSynchronized, Jobs } from "@quorumbook/server-kit";
import { ArchiveAccess } from "./archive/archive-access.ts";
import { ArchiveFolder } from "./archive/archive-folder.ts";
import { type ArchiveSettings, NodeArchive } from "./archive/node-archive.ts";
import { NodeFiles } from "./archive/node-files.ts";
import { answerPeer } from "./archive/peer-files.ts";
import type { BackupSettings } from "./backup/backup-settings.ts";
import { ContinuousBackup } from "./backup/continuous-backup.ts";
import { isSafetyCommand } from "./backup/safety-commands.ts";
import { type FetchAccounts, Secrets } from "./backup/secrets.ts";
import { SuccessionWatch } from "./backup/succession/succession-watch.ts";
import { CommitTimes } from "./commit-times.ts";
import { ownReport, successionReport } from "./features/cluster/cluster-answer.ts";
import { clusterFigures, ownFigures } from "./features/cluster/cluster-figures.ts";
import { type GuardSettings, NodeGuards } from "./features/guards/node-guards.ts";
import type { Front } from "./front/front.ts";
import { createNodeFront } from "./front/node-front.ts";
import { createSocketGate } from "./front/socket-gate.ts";
import { createUwsFront } from "./front/uws-front.ts";
import { type App, createApp } from "./http/app.ts";
import { RequestLog } from "./http/request-log.ts";
import { FailureKeeper } from "./failures/kept-failures.ts";
import { Machines, type OwnMachine } from "./machine/machines.ts";
import { settleJumps } from "./machine/settle-jumps.ts";
import { createMetrics } from "./metrics.ts";
import { removeBrakeFile, writeBrakeFile } from "./outage/brake-file.ts";
import { brakeAccess, newBrakeKey } from "./outage/brake.ts";
import { asksForReports, encodeReports, PeerReporter } from "./peer-reports.ts";
import { peerUrls } from "./peer-urls.ts";
import { startHashing } from "./receipts/hash-history.ts";
import { Notary, originOf } from "./receipts/notary.ts";
import { publicKeyIn, receiptKeyFile } from "./receipts/receipt-key.ts";
import { BettingStateMachine } from "./replication/book/betting-state-machine.ts";
import { watchBookId } from "./replication/book/book-id.ts";
import { watchBookTime } from "./replication/book/book-time.ts";
import { BOOK_VERSIONS } from "./replication/book/book-versions.ts";
import { CommandGateway } from "./replication/book/command-gateway.ts";
import { startDuties } from "./replication/book/leader-duties.ts";
import { gapCommand, type RestoreNote } from "./replication/book/restore-note.ts";
import { ReadinessWatch } from "./replication/log/readiness.ts";
import type { AnswerPeer, ReplicatedLog } from "./replication/log/replicated-log.ts";
import { startTimelySnapshots } from "./replication/log/timely-snapshots.ts";
import { AccessLog } from "./security/access-log.ts";
import { disabledMembersJob } from "./features/club/disabled-members-job.ts";
import { AccountsWatch } from "./security/accounts-watch.ts";
import { authLink } from "./security/auth-link.ts";
import { type CredentialsOptions, openCredentials } from "./security/credentials.ts";
import { RateLimiter } from "./security/rate-limiter.ts";
import { SecondPerson } from "./security/second-person.ts";
import type { Services } from "./services.ts";
import { Broadcaster } from "./socket/broadcaster.ts";
import { startKeepAlive } from "./socket/keep-alive.ts";
import { Session } from "./socket/session.ts";
import { startUnreadLimit } from "./socket/unread-bytes.ts";
import type { UwsModule } from "./uws/uws-module.ts";
import { VERSION } from "./version.ts";
import { MoneyWatch } from "./features/freezes/money-watch.ts";

export interface GameNodeOptions<Log extends ReplicatedLog> extends CredentialsOptions, GuardSettings {
  readonly openLog: (machine: BettingStateMachine, answer?: AnswerPeer) => Promise<Log>;
  /** Without an archive, the whole book stays in memory. */
  readonly archive?: ArchiveSettings | undefined;
  readonly peerUrls: ReadonlyMap<string, URL>;
  /** By default, the backup of the accounts is fetched over HTTP. */
  readonly fetchAccounts?: FetchAccounts;
  readonly bankroll: number;
  /** This part of the bankroll starts in the fund of multiples. */
  readonly fund?: number;
  /** The page sends a customer here after a deposit request. */
  readonly payUrl?: string | undefined;
  /** A new book has these rules instead of the default ones. */
  readonly rules?: RulesChange | undefined;
  readonly clusterId: string;
  /** Without this key, only operators can change the members. */
  readonly memberKey?: string | undefined;
  readonly restoreNote?: RestoreNote | undefined;
  /** This private Ed25519 key signs checkpoints of the history. */
  readonly receiptKey: KeyObject;
  readonly retiredReceiptKeys?: readonly RetiredKey[] | undefined;
  /** Checkpoints carry this name. By default, it is made from the cluster's id. */
  readonly receiptOrigin?: string | undefined;
  readonly backup?: BackupSettings;
  /** The node serves this built web page while no auth-server does. */
  readonly webRoot?: string | undefined;
  readonly rateLimit: number;
  /** One address may have this many WebSockets open. */
  readonly connectionsPerAddress?: number | undefined;
  /** X-Forwarded-For is trusted from these proxies, and from loopback. */
  readonly trustedProxies?: readonly string[];
  /** This module serves REST and WebSocket. Without it, Node's own HTTP server and `ws` do. */
  readonly uws?: UwsModule | undefined;
  /** Without it, the node reports neither a disk nor a jump of its clock. */
  readonly ownMachine?: OwnMachine | undefined;
  /** It is called if the node must stop, because its state cannot be trusted. */
  readonly onFatal: (error: unknown) => void;
}

type NodeKeys = Pick<GameNodeOptions<ReplicatedLog>, "memberKey" | "receiptKey" | "retiredReceiptKeys">;

export interface GameNode<Log extends ReplicatedLog = ReplicatedLog> {
  readonly app: App;
  readonly log: Log;
  readonly services: Services;
  readonly broadcaster: Broadcaster;
  /** Uses these keys from now on. */
  replaceKeys(keys: NodeKeys): void;
  /** Starts to listen; returns the port. */
  listen(host: string, port: number): Promise<number>;
  /** Stops in good order: no new connections, sockets closed with 1001, leadership handed over. */
  close(): Promise<void>;
}

const GOING_AWAY = 1001;

export async function createGameNode<Log extends ReplicatedLog>(
  options: GameNodeOptions<Log>,
): Promise<GameNode<Log>> {
  const { logger, onFatal, dataDir } = options;
  const onWarning = (message: string): void => logger.warn(message);
  const files = options.archive && new NodeFiles(new ArchiveFolder(options.archive.folder), onWarning);
  const machine = new BettingStateMachine(files);
  let appliedAt = Number.NEGATIVE_INFINITY;
  const failures = dataDir === undefined ? undefined : new FailureKeeper(dataDir, onWarning);
  machine.listen({
    onSettingAside: (failed) => failures?.keep(failed),
    onApplied: ({ index, command, applied: { outcome } }) => {
      appliedAt = performance.now();
      if (logger.level !== "debug" && logger.level !== "trace") return;
      // Every node logs this, so a request can be traced by its index or key.
      logger.debug(
        {
          index,
          type: command.type,
          actor: "actor" in command ? command.actor : undefined,
          key: command.key,
          refused: outcome.status === "rejected" ? outcome.rejection.code : undefined,
        },
        "applied",
      );
    },
    onRestored: () => {
      appliedAt = performance.now();
    },
  });
  let started: Services | undefined;
  const log = await options.openLog(machine, async (asked) => {
    if (started !== undefined && asksForReports(asked))
      return encodeReports(started.ownReport(), started.ownFigures());
    const aboutMachine = await started?.machines.answer(asked);
    if (aboutMachine !== undefined) return aboutMachine;
    if (files === undefined) throw new RangeError("this node has no archive");
    return await answerPeer(files, machine.book, asked);
  });
  const archive =
    files &&
    (await NodeArchive.open({ ...options.archive, log, book: () => machine.book, files, onWarning }));
  const jobs = new Jobs("The node", onWarning);
  jobs.start(...(archive?.archivist.jobs ?? []));
  const archiveAccess = new ArchiveAccess(log, machine, archive?.peers);
  // This machine's clock may be wrong, and tokens would then expire too early or too late.
  const now = (): number => log.now();
  const gateway = new CommandGateway(log, machine, archiveAccess);
  const steadyClock = options.ownMachine?.clock;
  gateway.isTimeInDoubt = () => steadyClock?.isInDoubt === true;
  const onRevoked = (users: readonly string[]): void => {
    for (const user of users) for (const session of broadcaster.subscriptions.ofUser(user)) session.revoke();
    // A cashier's key has no personal stream, so it is not listed under its user.
    for (const session of broadcaster.subscriptions.cashiers) session.revoke();
  };
  const guards = new NodeGuards(options, { machine, gateway, log });
  const credentials = await openCredentials(options, {
    now,
    onRevoked,
    staffNeedPasskeys: () => guards.now.staffPasskeys,
    onKeyWithdrawn() {
      for (const session of broadcaster.sessions) session.revoke();
    },
  });
  const { tokens, programKeys, post } = credentials;
  const bookId = watchBookId(options.clusterId, log);
  const isNamed = (): boolean => {
    const { name } = machine.book;
    if (name === undefined) return true;
    return name.bookId === bookId() && gapCommand(machine.book, succession.gapFrom) === undefined;
  };
  gateway.isNamed = isNamed;
  const urls = () => peerUrls(options.peerUrls, log.status());
  const peers = new PeerReporter(urls, log);
  const hasBackup = options.backup?.place !== undefined;
  const postToAuth = post ?? authLink(new URL("/internal/", options.jwksUrl));
  const machines = new Machines({ own: options.ownMachine, log, urls, hasBackup, postToAuth, jobs });
  const readiness = new ReadinessWatch({
    log,
    opened: () => machine.opened && isNamed() && succession.hasLooked && !tokens.awaitsKeys,
    isRebuilding: () => machine.isRebuilding,
    onChange: (now) => logger.info({ readiness: now }, "readiness changed"),
  });
  const origin = options.receiptOrigin ?? originOf(options.clusterId);
  let keys: NodeKeys = options;
  const secrets = new Secrets(
    options.backup?.publicKeys ?? [],
    () => ({
      clusterId: options.clusterId,
      receiptKey: receiptKeyFile(keys.receiptKey, origin, keys.retiredReceiptKeys),
    }),
    options.revocationsUrl ?? options.jwksUrl,
    options.fetchAccounts ?? credentials.fetchFromAuth,
  );
  const succession: SuccessionWatch = new SuccessionWatch({
    ...options,
    get receiptKey() {
      return keys.receiptKey;
    },
    retiredKeys: () => (keys.retiredReceiptKeys ?? []).map(({ key }) => publicKeyIn(key)),
    log,
    bookId,
    place: options.backup?.place,
    isTrial: options.backup?.isTrial,
    publicKeys: options.backup?.publicKeys,
    completeAgoMs: (part) => backup?.completeAgoMs(part),
    keepsOldRhythm: () => machine.version < SINCE.storeBudget,
    peers: () => [...peers.reports.values()],
    onWarning,
  });
  const hasEnded = (): boolean => succession.ended !== undefined;
  gateway.whyEnded = () => {
    if (hasEnded()) succession.noteRefusedWrite();
    return succession.ended;
  };
  const accountsWatch =
    post &&
    new AccountsWatch({
      post,
      onPasskeysAsked: () => guards.tighten({ staffPasskeys: true }, "auth-server"),
      book: () => (log.status().ready ? machine.book : undefined),
      standing() {
        const id = bookId();
        return id !== undefined && succession.hasLooked ? { bookId: id, hasEnded: hasEnded() } : undefined;
      },
      members() {
        const { role, members } = log.status();
        // On NATS, nodes come and go without being added or removed.
        const isListed = role === "leader" && log.sharedFiles === undefined;
        return isListed ? members.map(({ nodeId }) => nodeId) : undefined;
      },
    });
  const place = succession.isTrial ? undefined : options.backup?.place;
  const backup =
    options.backup &&
    place &&
    new ContinuousBackup({
      ...options.backup,
      place,
      log,
      book: () => machine.book,
      files,
      secrets,
      bookId,
      hasEnded,
      onWarning,
    });
  if (backup !== undefined)
    machine.listen({
      onApplied({ index, command, applied }) {
        if (applied.outcome.status !== "rejected" && isSafetyCommand(command)) backup.hurry(index);
      },
      onRestored: () => undefined,
    });
  let front: Front | undefined;
  const metrics = createMetrics({
    log,
    machine,
    gateway,
    archivist: archive?.archivist,
    backup,
    connections: () => front?.sockets.connections ?? 0,
    followers: () => broadcaster.subscriptions.followers,
    isReady: () => readiness.readiness === "ready",
  });
  const commits = new CommitTimes(() => performance.now());
  gateway.onCommitted = (ms) => commits.add(ms);
  const figuresNow = () =>
    ownFigures(log.status(), {
      queue: gateway.inFlight,
      sockets: front?.sockets.connections ?? 0,
      commits,
    });
  const moneyWatch = new MoneyWatch({
    log,
    book: () => machine.book,
    isRebuilding: () => machine.isRebuilding,
    hasEnded,
    onFault: (text) => logger.error(text),
  });
  const services: Services = {
    get bookId() {
      return bookId();
    },
    isNamed,
    machine,
    log,
    gateway,
    archive,
    archiveAccess,
    tokens,
    isRevoked: (identity) => tokens.isRevoked(identity),
    programKeys,
    machines,
    postToAuth,
    hasEmbeddedAccounts: () => accountsWatch?.isEmbedded === true,
    webRoot: options.webRoot,
    brakeKey: newBrakeKey(),
    clusterId: options.clusterId,
    guards,
    reportToAccounts: async () => await accountsWatch?.report(),
    payUrl: options.payUrl,
    get memberKey() {
      return keys.memberKey;
    },
    secondPerson: new SecondPerson(guards, () => keys.receiptKey, options.clusterId, now),
    accessLog: new AccessLog(logger, post),
    notary: new Notary({
      book: () => machine.book,
      key: options.receiptKey,
      retired: options.retiredReceiptKeys,
      origin,
      now: () => performance.now(),
    }),
    secrets,
    succession,
    storeHold: () => succession.hold,
    moneyFault: () => moneyWatch.fault,
    rates: new RateLimiter(
      options.rateLimit,
      () => performance.now(),
      undefined,
      options.connectionsPerAddress,
    ),
    addressOf: clientAddressBy(options.trustedProxies ?? []),
    ownReport: () => ({
      ...ownReport(log.status(), machine, performance.now() - appliedAt, archive?.archivist.missingInStore),
      release: VERSION,
      bookVersionMax: BOOK_VERSIONS.max,
      // A book that is behind does not name all files yet.
      ...(log.status().ready && { filesMissing: archive?.archivist.missing.length ?? 0 }),
      ...(backup?.report && { backup: backup.report }),
      ...successionReport(succession, machine.book, accountsWatch?.withoutUser ?? 0),
    }),
    peerReports: () => peers.reports,
    ownFigures: figuresNow,
    clusterFigures: () => clusterFigures(log.status(), figuresNow(), peers.figures),
    readiness: () => readiness.readiness,
    metrics: async () => (await metrics.text()) + jobs.metrics(),
  };
  started = services;
  const clock = {
    now: () => performance.now(),
    after: (ms: number, then: () => void) => {
      const timer = setTimeout(then, ms);
      return () => clearTimeout(timer);
    },
  };
  const broadcaster = new Broadcaster(services, clock, (error) =>
    logger.error({ err: error }, "failed to broadcast an entry to clients"),
  );
  machine.listen({
    onApplied({ command }) {
      // A guard can void the token of an open socket.
      if (command.type === "setGuards") for (const session of broadcaster.sessions) session.revoke();
    },
    onRestored: () => undefined,
  });
  const requestLog = new RequestLog(logger, metrics.onResponse);
  const app = await createApp(services, logger, requestLog);
  log.subscribe((event) => {
    if (event.type === "fatal") onFatal(event.error);
  });
  const stopDuties = startDuties(
    {
      log,
      book: () => machine.book,
      logVersion: () => machine.logVersion,
      bookId,
      restoreNote: options.restoreNote,
      gapFrom: () => succession.gapFrom,
      bankroll: options.bankroll,
      fund: options.fund ?? 0,
      rules: options.rules ?? {},
      hasEnded,
      onDelay: (error) => logger.debug({ err: error }, "the leader's tick will be tried again"),
    },
    onFatal,
  );
  const stopHashing = startHashing(
    () => machine.book,
    () => gateway.inFlight > 0,
  );
  const stopSnapshots = startTimelySnapshots(log, machine, onWarning);
  const stopMoneyWatch = moneyWatch.start(onFatal);
  const stopTimeWatch = watchBookTime(services, (message) => logger.error(message));
  const closing = new AbortController();
  if (steadyClock !== undefined)
    settleJumps(
      {
        clock: steadyClock,
        machine: machines.id,
        witnesses: () => machines.witnesses(),
        isSynchronized: async () => isSynchronized(await askTimeService()),
        say: onWarning,
      },
      closing.signal,
    ).catch(onFatal);
  const stopKeepAlive = startKeepAlive(broadcaster.sessions);
  const stopUnreadLimit = startUnreadLimit(broadcaster.sessions, options.rateLimit);

  return {
    app,
    log,
    services,
    broadcaster,
    replaceKeys(renewed) {
      keys = renewed;
      services.notary.replaceKey(keys.receiptKey, keys.retiredReceiptKeys);
      secrets.areKeysUnsent = true;
      succession.noteNewKey();
    },
    async listen(host, port) {
      await credentials.start();
      peers.start();
      readiness.start();
      backup?.start();
      succession.start();
      accountsWatch?.start();
      if (post !== undefined) jobs.start(disabledMembersJob(services));
      jobs.start(guards.job);
      const gate = createSocketGate(services);
      front =
        options.uws === undefined
          ? createNodeFront(app, services, requestLog, gate)
          : createUwsFront(options.uws, app, services, requestLog, gate);
      front.sockets.onConnection(
        (connection, { peer, forwardedFor }) =>
          new Session(connection, {
            address: services.addressOf(peer, forwardedFor),
            services,
            broadcaster,
            now,
            onError: (error) => logger.error({ err: error }, "a WebSocket request failed"),
            onClosing: metrics.onSocketClosing,
          }),
      );
      const bound = await front.listen(host, port);
      if (dataDir !== undefined)
        await writeBrakeFile(dataDir, brakeAccess(host, bound, services.brakeKey)).catch((error: unknown) =>
          logger.warn({ err: error }, "suspend --here cannot use this node"),
        );
      return bound;
    },
    async close() {
      closing.abort();
      peers.stop();
      readiness.stop();
      succession.stop();
      accountsWatch?.stop();
      stopKeepAlive();
      stopTimeWatch();
      stopUnreadLimit();
      stopDuties();
      stopHashing();
      stopSnapshots();
      stopMoneyWatch();
      await front?.sockets.close(GOING_AWAY, "the node is going away");
      broadcaster.stop();
      await (front ?? app).close();
      await backup?.stop();
      const jobsStopped = jobs.stop();
      await log.close();
      await jobsStopped;
      await failures?.idle();
      await credentials.stop();
      if (dataDir !== undefined) await removeBrakeFile(dataDir).catch(() => undefined);
    },
  };
}
