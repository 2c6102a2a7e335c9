import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { ConfigError, Jobs, readClockWait, variablesHelp, waitForClock } from "@quorumbook/server-kit";
import { Option } from "commander";
import { Attempts } from "../cluster-machine/shared-values/attempts.ts";
import { ClusterValues } from "../cluster-machine/shared-values/cluster-values.ts";
import {
  type Held,
  NOTHING_HELD,
  readHeld,
  readMemberKey,
  type Values,
} from "../cluster-machine/shared-values/held-files.ts";
import { Keeper, type Taker } from "../cluster-machine/shared-values/keeper.ts";
import { isAlone } from "../cluster-machine/join/alone.ts";
import type { ClusterMachine } from "../cluster-machine/join/cluster-machine.ts";
import { readMachine, refuseSecondBook } from "../cluster-machine/join/machine.ts";
import { machineFeeds } from "../feeds/machine-feeds.ts";
import { CommandError } from "../lib/command-error.ts";
import { endSoon } from "../lib/end-soon.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { SignalReceived, stopSignals } from "../lib/stop-signals.ts";
import { ownCommand, parseOptions } from "../lib/options.ts";
import { withSourceLines } from "../lib/source-lines.ts";
import { typedCommand, withTypedCommands } from "../lib/typed-command.ts";
import { until } from "../lib/until.ts";
import { launcherLog, type Say } from "../processes/launcher-log.ts";
import { failoversTo } from "../logs/failovers.ts";
import { type OnLogged, warningsTo } from "../logs/warnings.ts";
import { findNats, requireNats } from "../nats/find-nats.ts";
import { requireNginx } from "../nginx/nginx.ts";
import { requireCaddy } from "../caddy/caddy.ts";
import type { AdminCredentials } from "../supervisor/create-admin.ts";
import { serveControl } from "../control/control-server.ts";
import { DataFolder, hasEndedBook, isTrialFolder } from "../data-folder/data-folder.ts";
import { ENV_FILE, isSetting, warningsOnNames, warningsOnZone } from "../config/env-file.ts";
import { pruneCopies } from "../data-folder/old-books.ts";
import { adviseOn, ROOM_DATA } from "../data-folder/this-book.ts";
import {
  announceStop,
  isLocked,
  waitForStoppingSystem,
  waitForUnseenNodes,
} from "../data-folder/folder-lock.ts";
import { membersEver, membersOf } from "../data-folder/members.ts";
import { giveMemoryBack } from "../processes/memory.ts";
import { CRASHES_OPTION, OneProcess } from "../processes/one-process.ts";
import { waitForRoom } from "../processes/restart-limit.ts";
import { addressOf, outsideNotes, relayLoopback } from "./outside.ts";
import { isClubsFirstStart, isPlainStart, isRoom, isSetUp, isSite } from "../config/plain-start.ts";
import { ClubSignIn } from "../playground/club-sign-in.ts";
import { playgroundRoutes } from "../playground/playground-routes.ts";
import { SignInLink } from "../playground/sign-in-link.ts";
import { readPlacement } from "../config/placement.ts";
import { HOST, portsFrom, requireFreePorts } from "../config/ports.ts";
import { NATS_SERVERS, planProcesses } from "../supervisor/process-plan.ts";
import type { Programs } from "../processes/programs.ts";
import { DEFAULT_NODES, DEFAULT_PORT, readDataDir, readSettings, type Settings } from "../config/settings.ts";
import { stopOrphans, Supervisor, type Together } from "../supervisor/supervisor.ts";
import { asTrial, TRIAL_WORDS } from "../config/trial.ts";
import { installSecrets } from "../cluster-machine/secrets/install-secrets.ts";
import { keptDatabaseFile } from "../cluster-machine/secrets/kept-database.ts";
import { secretsTaker } from "../cluster-machine/secrets/secrets-taker.ts";
import { withHeld } from "../cluster-machine/settings/held-settings.ts";
import { REVERTIBLE } from "../cluster-machine/settings/holdable.ts";
import { withoutSecrets } from "../cluster-machine/settings/secret-parts.ts";
import { noteStart } from "../data-folder/last-start.ts";
import { announceUpgrade } from "./announce-upgrade.ts";
import { awaitService } from "./await-service.ts";
import { bannerOf } from "./banner.ts";
import { noteFailure } from "./note-failure.ts";
import { OwnServers } from "./own-servers.ts";
import { reportJobs } from "./report-jobs.ts";
import { START_VARIABLES } from "./start-variables.ts";
import { openRoom } from "./open-room.ts";
import { roomOrigins } from "./room-network.ts";
import { refuseRoomAsBook, withRoomSettings } from "./room-settings.ts";

const command = () =>
  ownCommand("start")
    .description(
      `Runs the whole system on ${HOST}: game nodes, auth-server and the gateway. A book of one node is one process. With more nodes, each server has its own.`,
    )
    .option("--fresh", "begin an empty book, and move the old one into a subfolder of the data folder")
    .option(
      "--room",
      `host a game for a room full of phones: play money on the local network, with its own data in ${ROOM_DATA}. QUORUMBOOK_ORIGIN names another address for the phones`,
    )
    .option(
      "--demo",
      "play a simulated league in this book, and let operators break and repair nodes from the page",
    )
    .option("--nginx", "use nginx, which must be installed, instead of the built-in gateway")
    .option(
      "--nats",
      "keep the book on three NATS servers, which must be installed, instead of the nodes' own log",
    )
    .option(
      "--separate",
      "give each server of a book of one node its own process, for more throughput, at the cost of memory",
    )
    .option(
      "--domain <name>",
      "serve HTTPS at this name through Caddy, which must be installed; the certificate renews itself",
    )
    .option("--host <address>", "let other machines in: 0.0.0.0 serves the local network over plain HTTP")
    .option(
      "--temporary",
      "run a site's book for a test, on free ports, and delete its data at the end. It takes no setting but QUORUMBOOK_API_ORIGINS",
    )
    .option("--json", "with --temporary: print its address and API key as one line of JSON")
    .addOption(new Option(`--${CRASHES_OPTION} <times>`).hideHelp())
    .addHelpText(
      "after",
      `
Settings (environment, or ${ENV_FILE} in this folder):
${variablesHelp(START_VARIABLES)}

Ctrl-C, SIGINT or SIGTERM stop it cleanly. ${typedCommand("cluster --help")} shows how to kill, pause and
restart single nodes.`,
    );

/** The first admin's name where QUORUMBOOK_ADMIN does not give one. */
const ADMIN_NAME = "admin";
/** If nobody reads the output, further lines are dropped. */
const UNREAD_BYTES_MAX = 1 << 20;
/** A machine that cannot start with its settings waits so long for newer ones from its cluster. */
const CATCH_UP_MS = 30_000;

/** Where a run of the servers gets its settings. */
interface Sources {
  /** The machine's own file and environment. */
  readonly given: NodeJS.ProcessEnv;
  readonly envWith: (values: Values) => NodeJS.ProcessEnv;
  /** @throws CommandError for a wrong setting */
  readonly settingsOf: (env: NodeJS.ProcessEnv) => Settings;
  /** The option `--domain`, which wins over all settings. */
  readonly domain: string | undefined;
  readonly held: Held;
  readonly attempts: Attempts;
  /** Prints a line, and logs it. So it must get no password. */
  readonly say: Say;
}

/** `quorumbook start`: runs until it is told to stop. Returns the exit code. */
export async function startCommand(
  argv: readonly string[],
  given: NodeJS.ProcessEnv,
  run: Programs,
): Promise<number> {
  if (argv.includes("--temporary") || argv.includes("--json")) return await startTemporary(argv, given, run);
  const env = withRoomSettings(argv, given);
  try {
    return await runUntilStopped(argv, env, run);
  } catch (error) {
    noteFailure(error, env);
    throw error;
  }
}

async function startTemporary(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  run: Programs,
): Promise<number> {
  const options = parseOptions(command(), argv, (text) => process.stdout.write(text));
  if (options === undefined) return exitCodes.ok;
  if (!options.has("temporary")) throw new CommandError("--json needs --temporary", exitCodes.usage);
  const other = [...options.keys()].find((name) => name !== "temporary" && name !== "json");
  if (other !== undefined)
    throw new CommandError(`--temporary cannot be combined with --${other}`, exitCodes.usage);
  return await (await import("./temporary-site.ts")).temporarySite(env, run, options.has("json"));
}

async function runUntilStopped(
  argv: readonly string[],
  given: NodeJS.ProcessEnv,
  run: Programs,
): Promise<number> {
  // A closed output pipe (`quorumbook start | head`) must not stop the system.
  process.stdout.on("error", () => process.stdout.destroy());
  process.stderr.on("error", () => process.stderr.destroy());
  const options = parseOptions(command(), argv, (text) => process.stdout.write(text));
  if (options === undefined) return exitCodes.ok;
  // The file's address is that of another book, if this one has its own folder or port.
  adviseOn({ ...given, PORT: given["PORT"] || String(DEFAULT_PORT), QUORUMBOOK_URL: undefined });
  // From here on, any number of signals causes one orderly stop.
  const stop = new AbortController();
  for (const signal of stopSignals()) process.on(signal, () => stop.abort(new SignalReceived(signal)));
  const placement = readPlacement(given);
  if (placement !== undefined)
    await (await import("../cluster-machine/join/await-book.ts")).awaitBook(
      placement,
      given,
      print,
      stop.signal,
    );
  const isTrial = !options.has("fresh") && isTrialFolder(readDataDir(given));
  const envWith = (values: Values): NodeJS.ProcessEnv => {
    const all = withHeld(given, values, readDataDir(given));
    return isTrial ? asTrial(all) : all;
  };
  const env = envWith(options.has("fresh") ? {} : readHeld(readDataDir(given)).values);

  if (options.has("nginx")) requireNginx(env["PATH"] ?? "");
  if (options.has("nats")) requireNats(env["PATH"] ?? "");
  if (options.has("nginx") && options.has("demo")) {
    throw new CommandError("--demo cannot be combined with --nginx", exitCodes.config);
  }
  const settingsOf = (from: NodeJS.ProcessEnv): Settings => {
    const read = readSettings(from, {
      entryPoint: options.has("nginx") ? "nginx" : "gateway",
      demo: options.has("demo"),
      nats: options.has("nats"),
      domain: options.get("domain"),
      host: options.get("host") ?? (isRoom(given) ? "0.0.0.0" : undefined),
    });
    if (read.domain !== undefined) requireCaddy(env["PATH"] ?? "");
    return read;
  };
  const log = launcherLog(readDataDir(given));
  let hasFolder = false;
  const say: Say = (line, level) => {
    print(line);
    // The log may be that of a running book.
    if (hasFolder || !isLocked(readDataDir(given))) log(line, level);
  };
  const warn = (line: string): void => say(line, "warn");
  const attempts = new Attempts(readDataDir(given), REVERTIBLE, warn);
  /** Repeats a step of the start while there are earlier values to go back to. */
  const withFallback = async <Result>(isFresh: boolean, step: (held: Held) => Result | Promise<Result>) => {
    for (;;) {
      const held = isFresh ? NOTHING_HELD : readHeld(readDataDir(given));
      const tried = { ...given, ...attempts.valuesFor(held) };
      try {
        return await step(held);
      } catch (error) {
        const reason = withoutSecrets((error as Error).message, tried);
        if (isFresh || stop.signal.aborted || !attempts.fail(held, reason)) throw error;
      }
    }
  };
  const settings = await withFallback(options.has("fresh"), (held) =>
    settingsOf(envWith(attempts.valuesFor(held))),
  );
  const machine = readMachine(settings.dataDir);
  const isInCluster = machine !== undefined;
  if (isInCluster && (options.has("fresh") || options.has("demo"))) {
    const [what, place] = isAlone(placement, machine)
      ? ["a container", "volume"]
      : ["a machine of a cluster", "folder"];
    const message = `${what} cannot start with --${options.has("fresh") ? "fresh" : "demo"}. For another book, use another ${place}`;
    throw new CommandError(message, exitCodes.config);
  }
  await waitForStoppingSystem(settings.dataDir, print, stop.signal);
  await waitForUnseenNodes(settings.dataDir, stop.signal);
  await waitForRoom(settings.dataDir, print, stop.signal);
  if (stop.signal.aborted) return exitCodes.ok;
  const folder = DataFolder.open(settings.dataDir, {
    nodes: settings.nodes,
    nodesDefault: DEFAULT_NODES,
    log: settings.log,
    fresh: options.has("fresh"),
    isRoom: isRoom(given),
    // The permissions on the operator's NATS servers name the cluster.
    clusterId: settings.log === "other-nats" ? given["QUORUMBOOK_CLUSTER_ID"] || undefined : undefined,
  });
  hasFolder = true;
  stop.signal.addEventListener("abort", () => announceStop(folder.path));
  try {
    refuseRoomAsBook(given);
    refuseSecondBook(env, folder);
    const hasOwnProcesses =
      options.has("separate") || options.has("nginx") || options.has("nats") || options.has("demo");
    let together: Together | undefined;
    if (run.parts !== undefined && !hasOwnProcesses && membersOf(folder.marker).length === 1) {
      const own = new OneProcess(
        folder,
        { words: argv, env: given, crashes: options.get(CRASHES_OPTION) },
        warn,
        stop.signal,
      );
      await own.prepare(!isInCluster || isAlone(placement, machine));
      together = { parts: run.parts, collapsed: own.collapse, hung: own.killHung };
    }
    if (isTrial) print(TRIAL_WORDS);
    for (const warning of [...warningsOnNames(given), ...warningsOnZone(given)]) print(warning);
    giveMemoryBack();
    const sources = { given, envWith, settingsOf, domain: options.get("domain"), attempts, say };
    do
      await withFallback(folder.marker.emptying === true, (held) =>
        runSystem({ ...sources, held }, folder, run, stop.signal, together),
      );
    while (!stop.signal.aborted);
    return exitCodes.ok;
  } catch (error) {
    log(withoutSecrets((error as Error).message, env), "fatal");
    throw error;
  } finally {
    folder.release();
    // A server that has failed to start or to stop may have left a socket or a timer in this process.
    endSoon({ waitsForOutput: false });
  }
}

/** Runs the servers until they are told to stop, or a new setting needs all of them to start again. */
async function runSystem(
  { given, envWith, settingsOf, domain, held, attempts, say }: Sources,
  folder: DataFolder,
  run: Programs,
  end: AbortSignal,
  together: Together | undefined,
): Promise<void> {
  const again = new AbortController();
  const stop = AbortSignal.any([end, again.signal]);
  const env = envWith(attempts.valuesFor(held));
  const isProposal = attempts.triedIn(held.values) !== undefined;
  const settings = settingsOf(env);
  const ports = portsFrom(settings.port);
  const clockWaitSeconds = clockWaitOf(env);
  const machine = await clusterMachineOf(settings, folder, env);
  const jobs = new Jobs("The launcher", (line) => say(line, "warn"));
  const [warnings, failovers] = [warningsTo(print), failoversTo(print)];
  const logged: OnLogged = (part, text) => {
    warnings(part, text);
    if (!stop.aborted) failovers(part, text);
  };
  const feedsOf = (from: NodeJS.ProcessEnv) =>
    machineFeeds(from, {
      dataDir: folder.path,
      ports,
      isTogether: together !== undefined,
      machine,
      jobs,
      logged,
    });
  // A wrong feed is refused before anything starts.
  await feedsOf(env);
  await stopOrphans(folder.path, say);
  const nats = settings.log === "nats" ? findNats(env["PATH"] ?? "") : undefined;
  const nodes = membersOf(folder.marker).length;
  await requireFreePorts(ports, membersEver(folder.marker).length, nats === undefined ? 0 : NATS_SERVERS);
  const copy = folder.begin({ isPlain: !isSetUp(env) });
  if (copy !== undefined) {
    const { describeOldBook } = await import("./describe-old-book.ts");
    const { isPlayMoney } = await import("./is-play-money.ts");
    say(await describeOldBook(copy, await pruneCopies(folder.path, copy, isPlayMoney), env));
  }
  await installSecrets(folder, readHeld(folder.path).values);
  if (env["DATABASE_URL"] && existsSync(keptDatabaseFile(folder.path)))
    await (await import("../cluster-machine/secrets/inherit-keys.ts")).inheritKeys(
      folder.path,
      env,
      say,
      stop,
    );
  // The nodes would wait too, but they would say so only in their logs.
  await waitForClock({ dataDir: join(folder.path, "node1"), clockWaitSeconds, say, signal: stop });
  if (stop.aborted) return;
  await machine?.openDetours();
  const planOf = (from: NodeJS.ProcessEnv) => {
    const ownPlan = planProcesses(settingsOf(from), folder.marker, ports, run, from, nats);
    return machine?.plan(ownPlan) ?? ownPlan;
  };
  const supervisor = new Supervisor(planOf(env), folder, ports, say, together, logged);
  const servers = new OwnServers({
    supervisor,
    dataDir: folder.path,
    entryUrl: `http://${HOST}:${ports.entry}`,
    env,
    envWith,
    planOf,
    feedsOf,
    restartAll: () => again.abort(),
    say,
  });
  const takers: Taker[] = [secretsTaker(folder, machine, say)];
  const keeper = new Keeper({
    cluster: ClusterValues.at(folder.path),
    servers,
    attempts,
    takers,
    say,
  });
  stop.addEventListener("abort", () => keeper.stop());
  const demo = settings.demo
    ? new (await import("../demo/demonstration.ts")).Demonstration(supervisor, ports, {
        isOpen: false,
        say: print,
      })
    : undefined;
  const isPlain = (): boolean => {
    const now = envWith(readHeld(folder.path).values);
    return machine === undefined && isPlainStart(settingsOf(now), now, folder.marker);
  };
  const link = new SignInLink(`http://${HOST}:${ports.entry}`);
  const club =
    machine === undefined && isClubsFirstStart(settings, env, folder.marker)
      ? new ClubSignIn(`http://${HOST}:${ports.entry}`)
      : undefined;
  const pageRoutes =
    demo?.server ??
    club ??
    playgroundRoutes(supervisor, ports, {
      isPlain,
      link,
      closed: stop,
      say,
      ...(isRoom(env) && { room: { origins: () => roomOrigins(settings, env) } }),
    });
  const relay = (await relayLoopback(settings))?.unref();
  const ownSettings = Object.fromEntries(Object.entries(given).filter(([name]) => isSetting(name)));
  const control = await serveControl(supervisor, ports.control, pageRoutes, {
    ownSettings,
    keepValues: () => keeper.start(jobs),
    askFeeds: (what, body) => servers.askFeeds(what, body),
  });
  const stopReports = reportJobs(jobs, folder.path);
  try {
    supervisor.announce();
    noteStart(folder.path, ports.entry);
    if (machine !== undefined) {
      const { memberSecrets } = await import("../cluster-machine/secrets/member-secrets.ts");
      const offer = (sealed: string): void => keeper.offer(sealed);
      await machine.open(jobs, say, memberSecrets(ClusterValues.at(folder.path), env, offer, say), () => ({
        ...envWith(readHeld(folder.path).values),
        ...(domain !== undefined && { QUORUMBOOK_DOMAIN: domain }),
      }));
    }
    say(
      together !== undefined
        ? "starting the game node, auth-server and the gateway in one process …"
        : `starting ${nodes} game nodes, auth-server and the gateway${settings.entryPoint === "nginx" ? " (nginx)" : ""}${nats === undefined ? "" : `, on ${NATS_SERVERS} NATS servers (${nats.version})`} …`,
    );
    if (machine !== undefined || readMemberKey(folder.path) !== undefined) keeper.start(jobs);
    await (isProposal
      ? supervisor.startOnProbation(stop)
      : supervisor.start(stop, attempts.canFallBack(held))
    ).catch(async (error: unknown) => {
      const isWrongSetting = error instanceof CommandError && error.exitCode === exitCodes.config;
      const mayLearn = () =>
        machine !== undefined && supervisor.report().nodes.some(({ state }) => state === "up");
      if (isWrongSetting) await until(() => stop.aborted || keeper.hasCaughtUp || !mayLearn(), CATCH_UP_MS);
      if (!again.signal.aborted) throw error;
    });
    const isFirstStart = !folder.marker.adminMade;
    if (isFirstStart && isSite(env) && !stop.aborted) await printSiteKey(supervisor);
    const admin =
      stop.aborted || isRoom(env) ? undefined : await ensureAdmin(settings, folder, supervisor, stop);
    if (!stop.aborted) await servers.startFeeds();
    servers.haveStarted = !stop.aborted;
    if (!stop.aborted)
      await awaitService(supervisor, machine === undefined && settings.log === "raft-store", say, stop);
    if (!stop.aborted) {
      if (hasEndedBook(folder.path))
        say(
          `a restore has replaced this book, so it takes no bets and pays nothing. See: ${typedCommand("check")}`,
        );
      if (isRoom(env)) {
        print(await openRoom(settings, env, !folder.marker.adminMade));
        folder.rememberAdminMade();
      } else {
        const linkFor = async (to: AdminCredentials) =>
          isPlain() ? link.issue(to) : await club?.issue(to, addressOf(settings));
        // Any other output than a terminal may be a log.
        const adminLink = admin && process.stdout.isTTY ? await linkFor(admin) : undefined;
        print(
          bannerOf(settings, folder, await outsideNotes(settings, env, isFirstStart), isPlain(), adminLink),
        );
      }
      demo?.playOneSeason();
      await announceUpgrade(supervisor, say, stop);
    }
    if (!stop.aborted) await once(stop, "abort");
    say(stop.reason instanceof SignalReceived ? `stopping … (${stop.reason.message})` : "stopping …");
  } finally {
    keeper.stop();
    stopReports();
    demo?.close();
    relay?.close();
    control.close();
    control.closeAllConnections();
    await servers.stop();
    await supervisor.stop();
    machine?.close();
    say(`stopped; the data are in ${folder.path}`);
  }
}

async function clusterMachineOf(
  settings: Settings,
  folder: DataFolder,
  env: NodeJS.ProcessEnv,
): Promise<ClusterMachine | undefined> {
  const machine = readMachine(folder.path);
  if (machine === undefined) return undefined;
  return new (await import("../cluster-machine/join/cluster-machine.ts")).ClusterMachine(
    machine,
    settings,
    folder,
    env,
  );
}

function clockWaitOf(env: NodeJS.ProcessEnv): number {
  try {
    return readClockWait(env);
  } catch (error) {
    throw error instanceof ConfigError ? new CommandError(error.message, exitCodes.config) : error;
  }
}

async function printSiteKey(supervisor: Supervisor): Promise<void> {
  const key = await supervisor.createSiteKey();
  print(
    key === ""
      ? `the site already has an API key. If it is lost, replace it with: ${typedCommand("site-key")}`
      : `API key of your site: ${key} (shown only once; keep it on your server)`,
  );
}

/** Creates the first admin if needed, and prints the name. @returns the account, if its password was printed too */
async function ensureAdmin(
  settings: Settings,
  folder: DataFolder,
  supervisor: Supervisor,
  stop: AbortSignal,
): Promise<AdminCredentials | undefined> {
  if (settings.admin !== undefined) {
    // The auth-server has made it at its start if there was no admin.
    const name = settings.admin.slice(0, settings.admin.indexOf(":"));
    print(
      `username of the first admin: ${name}, unless an admin already existed (QUORUMBOOK_ADMIN creates only the first one)`,
    );
    folder.rememberAdminMade();
    return undefined;
  }
  if (folder.marker.adminMade) return undefined;
  try {
    const { username, password } = await createFirstAdmin(supervisor);
    folder.rememberAdminMade();
    print(`username of the first admin: ${username}, password: ${password} (random; shown only once)`);
    return { username, password };
  } catch (error) {
    // The stop signal may have ended that command too. The next start creates the admin.
    if (!stop.aborted) throw error;
    return undefined;
  }
}

/**
 * The usual name can be taken: the database is older than the data folder, or an earlier start was killed before it
 * printed the password. So a second attempt uses a random name.
 */
async function createFirstAdmin(supervisor: Supervisor): Promise<AdminCredentials> {
  try {
    return await supervisor.createAdmin(ADMIN_NAME);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return supervisor.createAdmin(`${ADMIN_NAME}.${randomBytes(4).toString("hex")}`);
  }
}

function print(line: string): void {
  if (process.stdout.writableLength > UNREAD_BYTES_MAX) return;
  const shown = withTypedCommands(withSourceLines(line));
  process.stdout.write(line.startsWith("\n") ? `${shown}\n` : `quorumbook: ${shown}\n`);
}
