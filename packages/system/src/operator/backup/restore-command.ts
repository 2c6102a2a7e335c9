// `quorumbook restore`: a whole system on this machine, one member of a cluster, or the accounts.
import { randomBytes } from "node:crypto";
import { existsSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { writeDurably } from "@quorumbook/raft-store/platform";
import { type Command, Option } from "commander";
import {
  beginRollCall,
  endSiteKey,
  hasUsers,
  readStoreConfig,
  restoreAccounts,
} from "@quorumbook/auth-server";
import { type Origin, type Place, placeOf, receiptKeyOf } from "@quorumbook/node-server/operations";
import { readTrial } from "@quorumbook/server-kit";
import { askYesOrNo } from "../../lib/ask.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { RECEIPT_KEY_FILE } from "../../data-folder/data-folder.ts";
import { adviseOn } from "../../data-folder/this-book.ts";
import { programs } from "../../processes/programs.ts";
import { readSettings, type Settings } from "../../config/settings.ts";
import { asTrial } from "../../config/trial.ts";
import { storeOf } from "../accounts/account-commands.ts";
import type { CopiedArchive } from "../archive/copy-archive.ts";
import type { Output } from "../lib/output.ts";
import { readMembers } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { afterRestoreLines, closedLines, gapLines, NEWS_HELD } from "./after-restore.ts";
import { keyWords, offSiteKeysIn, openerOf } from "./backup-key.ts";
import { partsOf, secretBeside } from "./backup-parts.ts";
import { type Gap, keyAdvice, refuseGaps, shortfallLines, textsOf, withoutAccounts } from "./gaps.ts";
import { lineOf } from "./line-of-books.ts";
import { describeAccounts } from "./describe-accounts.ts";
import { judgeGaps } from "./judge-gaps.ts";
import { confirmOtherSettings, refuseOpenDoor } from "./lost-settings.ts";
import { restoreNewerAccounts } from "./older-database.ts";
import { isContinuous, type Source, type SourceOptions, useSource, withSource } from "./open-source.ts";
import { refuseMoved } from "./refuse-moved.ts";
import type { Restorable } from "./restorable.ts";
import { type NodeTarget, requireEmpty, restoreNode } from "./restore-node.ts";
import { restoreSystem } from "./restore-system.ts";
import { takingAddress } from "./take-address.ts";

interface Options extends SourceOptions {
  readonly data?: string;
  readonly start: boolean;
  readonly nats?: true;
  readonly node?: string;
  readonly cluster?: string;
  readonly members?: Record<string, string>;
  readonly accounts?: true;
  readonly trial?: true;
  readonly replace?: true;
  readonly ignoreMove?: true;
  readonly overwriteAccounts?: true;
  readonly withoutSettings?: true;
}

interface Job {
  readonly source: string;
  readonly options: Options;
  readonly env: Shell["env"];
  readonly output: Output;
}

const HELP = `
Without --node and --accounts, it restores the whole system into an empty folder, and runs it as quorumbook start does.
With --node, run it once for every member, with the same source and --members, before any of them is started. On NATS,
run it for one node, and start that node first.
With --time or --index, the accounts are still the newest, unless you add --accounts-time.
Such a book regains the later exclusions, lower limits, links and stricter terms, which the restore lists.
Without --book, it takes the book that replaced the others at the address, or the one that ran at --time.
If the backup lacks something that it claims to have, the restore lists every such gap, changes nothing, and exits with 65.
--accept-gaps continues without those entries, accounts, archive files or keys.
A broken download continues where it stopped, and unresponsive storage is retried for at least a minute.
A restored book fences the old one at its QUORUMBOOK_BACKUP_URL. docs/operate/disaster-recovery.md has the procedures.`;

export function restoreCommand(program: Command, shell: Shell): void {
  withSource(
    shell.local(program.command("restore")),
    shell,
    "a backup file, or the QUORUMBOOK_BACKUP_URL of a continuous backup",
  )
    .description("restore and run a whole system, or restore one member or the accounts")
    .option(
      "--data <folder>",
      "a folder that is empty or does not exist (default: QUORUMBOOK_DATA, or ./data)",
      shell.readPath,
    )
    .option("--no-start", "do not run the system")
    .option("--trial", "a drill: the restored system fences nothing, pays nothing and sends nothing")
    .addOption(
      new Option(
        "--replace",
        "fence the old cluster although it is still running; it replaces no files",
      ).conflicts("trial"),
    )
    .option("--without-settings", "do not ask: restore although the old book's settings are not here")
    .option(
      "--without-staff-protections",
      "with --time or --index: drop the later exclusions, links and terms that staff or API keys have set",
    )
    .option("--ignore-move", "continue although the backup has moved away from this address")
    .addOption(
      new Option(
        "--overwrite-accounts",
        "replace the accounts in an older database with the backup's",
      ).conflicts("node"),
    )
    .addOption(new Option("--nats", "keep the book on NATS").conflicts(["cluster", "members"]))
    .option("--node <id>", "restore only this member's folder")
    .option("--cluster <id>", "with --node: the new cluster's id; it must differ from the backup's")
    .option(
      "--members <list>",
      "with --node: all first members, the same on each: a=host:port,b=host:port,c=host:port",
      readMembers,
    )
    .addOption(
      new Option(
        "--accounts",
        "restore only the accounts, into QUORUMBOOK_AUTH_DATA and DATABASE_URL",
      ).conflicts(["data", "node", "nats", "cluster", "members", "trial", "replace"]),
    )
    .addHelpText("after", HELP)
    .action(async (source: string, given: Options, command: Command) => {
      const options: Options = { ...given, ...(readTrial(shell.env) && { trial: true }) };
      const env = options.trial ? asTrial(shell.env) : shell.env;
      const job = { source, options, env, output: shell.of(command).output };
      const { node, data, cluster, members, nats } = options;
      if (options.accounts) return await restoreOnlyAccounts(job);
      if (node === undefined && cluster === undefined && members === undefined)
        return await restoreAndStart(job);
      if (node !== undefined && data !== undefined) {
        if (nats) return await restoreMember(job, node, data, { history: randomBytes(16).toString("hex") });
        if (cluster !== undefined && members !== undefined)
          return await restoreMember(job, node, data, { clusterId: cluster, nodeId: node, members });
      }
      return command.error(
        "error: a member needs --data, --node, and either --cluster and --members, or --nats",
      );
    });
}

/** Gives `restore` the state to write, after it has looked for a living book at the address that the new one takes. */
async function restoring<Result>(
  job: Job,
  workIn: string,
  startsNow: boolean,
  restore: (state: Restorable, origin: Origin) => Promise<Result>,
): Promise<Result> {
  const { source, options, env, output } = job;
  const { progress } = output;
  return await useSource(source, options, { env, progress, workIn }, async (opened) => {
    const from = opened.bookId;
    const address = await addressToTake(job, opened);
    const requireUnmoved = () => refuseMovedAt([opened.place, address?.place], opened, options);
    const fill = async (replaced: readonly string[], marks: Origin["marks"] = {}): Promise<Result> => {
      // The old book may have fallen silent only because it was moving.
      await requireUnmoved();
      return await restore(await opened.state(), { from, replaced, marks, isTrial: options.trial === true });
    };
    if (address !== undefined) await requireUnmoved();
    return await (address === undefined
      ? fill([])
      : takingAddress({ ...address, from, replaces: options.replace === true, startsNow, progress }, fill));
  });
}

async function refuseMovedAt(
  places: readonly (Place | undefined)[],
  opened: Source,
  { key, ignoreMove }: Options,
): Promise<void> {
  if (ignoreMove || key === undefined) return;
  for (const place of new Map(places.map((one) => [one?.address, one])).values())
    if (place !== undefined) await refuseMoved(place, opened, await openerOf(key));
}

/** A script gets no question, and its database stays as it is. */
async function mayOverwrite({ options }: Job): Promise<boolean> {
  if (options.overwriteAccounts) return true;
  return process.stdin.isTTY && (await askYesOrNo("Replace them with the backup's accounts?"));
}

async function addressToTake({ options, env, output }: Job, opened: Source) {
  if (options.trial) return undefined;
  const url = env["QUORUMBOOK_BACKUP_URL"];
  const own = url ? placeOf(url, env, "QUORUMBOOK_BACKUP_URL", output.progress) : undefined;
  const place = options.replace ? (opened.place ?? own) : own;
  const { keys, gaps = [] } = (place && (await opened.keys())) ?? {};
  // Otherwise the restore goes on, and refuses with all its gaps.
  if (options.replace && options.acceptGaps !== true) refuseGaps(gaps);
  if (place !== undefined && keys !== undefined && options.key !== undefined) {
    const line = await lineOf(place, await openerOf(options.key), keys.receiptKey);
    return { place, key: receiptKeyOf(keys.receiptKey), line, offSite: await offSiteKeysIn(options.key) };
  }
  const lacking =
    place === undefined ? "QUORUMBOOK_BACKUP_URL" : "the backup's receipt key, which --key opens";
  if (options.replace) throw new CommandError(`--replace cannot fence the old book without ${lacking}`);
  if (place !== undefined && (gaps.length === 0 || options.acceptGaps))
    output.progress(`the old book cannot be fenced without ${lacking}`);
  return undefined;
}

async function restoreAndStart(job: Job): Promise<void> {
  const { source, options, env: given, output } = job;
  // Windows spells it `Path`, and a copy of the environment tells the two apart.
  const env = {
    ...given,
    PATH: given["PATH"],
    ...(options.data !== undefined && { QUORUMBOOK_DATA: options.data }),
  };
  const settings = readSettings(env, { nats: options.nats === true });
  const { dataDir } = settings;
  adviseOn({ ...env, QUORUMBOOK_URL: undefined });
  requireEmpty(dataDir);
  if (options.key === undefined && existsSync(secretBeside(source, "accounts")))
    throw new CommandError(
      `the backup is encrypted: name ${keyWords(partsOf(source)?.keys)} with --key FILE`,
    );
  // A mistyped name must not lead to a question about the settings.
  if (!isContinuous(source)) statSync(source);
  await confirmOtherSettings(job, settings);
  const { json, state, lines } = await restoreWhole({ ...job, env }, settings, {
    mayOverwrite: () => mayOverwrite(job),
    accountsOf: ({ accounts }) => Promise.resolve(accounts),
  });
  const next = options.start ? [] : [`start it with: quorumbook start${options.nats ? " --nats" : ""}`];
  output.answer(json, [`${dataDir} has ${state}`, ...lines, ...next].join("\n"));
  if (!options.start) return;
  const { startCommand } = await import("../../start/start-command.ts");
  process.exitCode = await startCommand(options.nats ? ["--nats"] : [], env, programs);
}

interface AccountChoices {
  readonly mayOverwrite: () => Promise<boolean>;
  readonly accountsOf: (state: Restorable) => Promise<Restorable["accounts"]>;
  /** The operator has accepted these already. */
  readonly accepted?: readonly Gap[];
  /** The values of `settings set` that the restored book will have. */
  readonly keptSettings?: NodeJS.ProcessEnv;
}

/** Fills an empty data folder, and takes the backup's address from the old book. Returns what to print. */
export async function restoreWhole(
  job: Job,
  settings: Settings,
  choices: AccountChoices,
): Promise<{ readonly json: object; readonly state: string; readonly lines: readonly string[] }> {
  const {
    source,
    options,
    env,
    output: { progress },
  } = job;
  const { dataDir } = settings;
  // This only saves time, and fails on a database without tables. The restore itself reports any other fault.
  const database = env["DATABASE_URL"]
    ? readStoreConfig({ ...env, QUORUMBOOK_AUTH_DATA: join(dataDir, "auth") })
    : undefined;
  if (database) await beginRollCall(database).catch(() => undefined);
  return await restoring(job, dataDir, options.start, async (stored, origin) => {
    const state = { ...stored, accounts: await choices.accountsOf(stored) };
    const hasSurvived = database !== undefined && (await hasUsers(database).catch(() => false));
    const usesAccounts =
      state.accounts === stored.accounts && (!hasSurvived || options.overwriteAccounts === true);
    await judgeGaps(state, { ...options, usesAccounts, accepted: choices.accepted });
    if (options.trial !== true) await refuseOpenDoor(stored, { ...env, ...choices.keptSettings });
    const offer: string[] = [];
    const { clusterId, archive, accounts } = await restoreSystem(state, settings, {
      env,
      origin,
      progress,
      source: isContinuous(source) ? source : undefined,
      wasPlain: !isContinuous(source) && partsOf(source)?.isPlain === true,
      onOlder(words) {
        const book = origin.from === undefined ? "" : ` --book ${origin.from}`;
        const history = options.history === undefined ? "" : ` --history ${options.history}`;
        offer.push(
          "to take the backup's newer accounts, stop the book before anybody registers, and run:",
          `  quorumbook restore "${source}" --key "${options.key}"${book}${history} --accounts --overwrite-accounts`,
        );
        progress([words, ...shortfallLines(state)].join("\n"));
        return choices.mayOverwrite();
      },
      acceptsGaps: acceptsGaps(source, options),
    });
    const summary = typeof accounts === "object" ? describeAccounts(accounts, state.book) : undefined;
    const store = readStoreConfig({ ...env, QUORUMBOOK_AUTH_DATA: join(dataDir, "auth") });
    const ofSiteKey = summary === undefined ? [] : await endOlderSiteKey(job, store);
    const isRestored = accounts !== "kept" && state.accounts === stored.accounts;
    const missing = isRestored ? state : withoutAccounts(state);
    const otherwise =
      accounts === "kept"
        ? "the database of DATABASE_URL has users, and was left unchanged"
        : "the backup has no accounts, so no customer can log in";
    return {
      json: {
        ...factsOf({ ...state, ...missing }, archive),
        dataDir,
        clusterId,
        accounts: summary?.json ?? accounts,
        ...(ofSiteKey.length > 0 && { isSiteKeyRevoked: true }),
        ...(offer.length > 0 && { wasDatabaseOlder: true }),
      },
      state: wordsOf(state),
      lines: [
        ...gapLines(archive),
        ...(summary?.lines ?? [otherwise, ...offer]),
        ...shortfallLines(missing),
        NEWS_HELD,
        ...closedLines(state),
        ...afterRestoreLines(state),
        ...ofSiteKey,
      ],
    };
  });
}

async function restoreMember(
  job: Job,
  nodeId: string,
  dataDir: string,
  log: NodeTarget["log"],
): Promise<void> {
  const { source, options, output } = job;
  const { progress } = output;
  requireEmpty(dataDir);
  await restoring(job, dirname(dataDir), false, async (state, origin) => {
    await judgeGaps(state, { ...options, usesAccounts: false });
    const { archive, ...raft } = await restoreNode(
      state,
      { dataDir, log, origin, acceptsGaps: acceptsGaps(source, options) },
      progress,
    );
    const lines = [
      "history" in log
        ? `${dataDir} has ${wordsOf(state)}. At its start, ${nodeId} puts that into a new stream`
        : `${dataDir} is ${nodeId} of cluster ${log.clusterId}, with ${wordsOf(state)}; epoch ${raft.epoch}, which must be the same on every member`,
      ...gapLines(archive),
    ];
    lines.push(...shortfallLines(state), NEWS_HELD, ...closedLines(state), ...afterRestoreLines(state));
    if (state.keys !== undefined) {
      const file = join(dataDir, RECEIPT_KEY_FILE);
      await writeDurably(file, state.keys.receiptKey);
      lines.push(`to keep the public key of receipts, give every node ${file} as QUORUMBOOK_RECEIPT_KEY`);
    }
    output.answer(
      { ...factsOf(state, archive), ...raft, dataDir, clusterId: options.cluster, nodeId },
      lines.join("\n"),
    );
  });
}

async function restoreOnlyAccounts(job: Job): Promise<void> {
  const { source, options, env, output } = job;
  const store = storeOf({ env });
  await useSource(source, options, { env, progress: output.progress, workIn: tmpdir() }, async (opened) => {
    await refuseMovedAt([opened.place], opened, options);
    const found = await opened.accounts();
    const { accounts: copy } = found;
    const [gap] = found.gaps;
    if (copy === undefined && gap !== undefined && options.accountsTime === undefined)
      throw new CommandError([gap.text, ...keyAdvice([gap])].join("\n"), exitCodes.damaged);
    if (copy === undefined)
      throw new CommandError(
        options.key === undefined && existsSync(secretBeside(source, "accounts"))
          ? "name the private key with --key FILE"
          : "the backup has no such accounts",
      );
    if (options.acceptGaps !== true) refuseGaps(found.gaps);
    // Once a server has run on an old dump, its age may not show any more.
    const restored = options.overwriteAccounts
      ? await restoreAccounts(copy(), store, { overwrites: true })
      : await restoreNewerAccounts(copy, store, {
          onOlder: (words) => {
            output.progress(words);
            return mayOverwrite(job);
          },
        });
    if (typeof restored !== "object")
      throw new CommandError(
        "the database has users, and was left unchanged. Restore into an empty one, or add --overwrite-accounts if it is older than the backup",
      );
    const { json, lines } = describeAccounts(restored);
    const ofSiteKey = await endOlderSiteKey(job, store);
    output.answer(
      { ...json, missing: textsOf(found), ...(ofSiteKey.length > 0 && { isSiteKeyRevoked: true }) },
      [...lines, ...shortfallLines(found), NEWS_HELD, ...ofSiteKey].join("\n"),
    );
  });
}

/**
 * Accounts from a file or from an earlier time may have a site's key that has leaked and was replaced since. Whoever has it
 * could end the restore's hold, and give themselves coins.
 *
 * @returns what to print
 */
async function endOlderSiteKey(
  { source, options }: Job,
  store: Parameters<typeof endSiteKey>[0],
): Promise<string[]> {
  const areNewest = isContinuous(source) && options.accountsTime === undefined;
  if (areNewest || !(await endSiteKey(store))) return [];
  return [
    "the site's API key is revoked, because it may have been replaced since this backup. Give your site a new one from: quorumbook site-key",
  ];
}

/** Whether to write a node although archive files are missing. Those of a continuous backup have been judged by then. */
function acceptsGaps(source: string, options: Options): boolean {
  return options.acceptGaps === true || isContinuous(source);
}

function factsOf(state: Restorable, { segments, gaps }: CopiedArchive): object {
  const { clusterId, index, at, book, dropped, regained } = state;
  return {
    from: clusterId,
    index,
    at: new Date(at).toISOString(),
    digest: book.digest(),
    segments,
    gaps,
    missing: textsOf(state),
    dropped: dropped?.map((each) => ({ ...each, at: new Date(each.at).toISOString() })),
    regained: regained?.map(({ command: _command, ...each }) => ({
      ...each,
      at: new Date(each.at).toISOString(),
    })),
  };
}

function wordsOf({ clusterId, index, at, book }: Restorable): string {
  return `what cluster ${clusterId} had up to entry ${index} of ${new Date(at).toISOString()}, digest ${book.digest()}`;
}
