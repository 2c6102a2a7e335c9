// `quorumbook feed`: follows live services until it is stopped. `quorumbook feeds` shows what each has reported.
import type { Command } from "commander";
import { addressOf, fetchOverHttp1, QuorumbookClient } from "@quorumbook/client";
import { SERVICES } from "@quorumbook/sources";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { table } from "../../lib/table.ts";
import { type Context, onDeskOf } from "../desk/desk-command.ts";
import { refusalOf } from "../online/refused.ts";
import { printable } from "../desk/format-report.ts";
import { readCount } from "../lib/readers.ts";
import { credentialsFrom } from "../online/credentials.ts";
import { entryPointFrom } from "../online/entry-point.ts";
import type { Shell } from "../shell.ts";
import { readFeeds, readRounds } from "../../feeds/feed-settings.ts";
import { DAY_MS, DAYS_DEFAULT, followFeeds, requireLiveScores } from "../../feeds/follow-feeds.ts";
import { openHistoryFile } from "../../feeds/history-file.ts";

interface Flags {
  readonly url?: URL;
  readonly days: number;
  readonly inPlay?: true;
  readonly tournamentRounds?: true;
  readonly zone?: string;
  readonly every?: number;
  readonly once?: true;
  readonly record?: string;
}

const HELP = `
${table([
  ["feed", "default competition", "key", "address"],
  ...SERVICES.map(({ name, competition, needsKey, settings }) => [
    name,
    competition,
    needsKey ? `${settings}_KEY` : "none",
    `${settings}_URL`,
  ]),
])}

It offers matches, moves their starts and prices, shows their scores, and settles a match when the source has
given its result twice, three minutes apart. Sign in with an API key with the scope feed: quorumbook keys create.
  quorumbook feed openfootball:en.1 odds-api:basketball_nba`;

export function feedCommands(program: Command, shell: Shell): void {
  const command = program
    .command("feed")
    .description("follow live services: matches, prices and results arrive automatically")
    .argument("<feeds...>", "NAME or NAME:COMPETITION")
    .option("--days <days>", "offer matches so long before their start", readCount, DAYS_DEFAULT)
    .option("--in-play", "take bets in play; needs football-data with its paid live scores")
    .option("--tournament-rounds", "regroup a new tournament's matches, as this option of import does")
    .option("--zone <zone>", "the zone of openfootball's times, where it is not that of the country")
    .option("--every <seconds>", "poll this often, as far as the quota allows", readCount)
    .option("--once", "poll once and exit, to test an API key; this settles nothing")
    .option(
      "--record <file>",
      "append every new response to this file, without API keys, so that it can be replayed",
    )
    .addHelpText("after", HELP);
  shell.online(command, "an admin").action(async (words: string[], flags: Flags) => {
    const { output } = shell.of(command);
    const wanted = readFeeds(words, shell.env);
    if (flags.inPlay) requireLiveScores(wanted);
    const rounds = readRounds(shell.env);
    const tournamentRounds = flags.tournamentRounds ?? rounds.tournamentRounds;
    const url = flags.url ?? entryPointFrom(shell.env);
    const { commands } = await signIn(url, shell.env);
    const checkKey = () => warnOfKeyEnd(url, shell.env, output.progress);
    await checkKey();
    setInterval(() => void checkKey(), DAY_MS).unref();
    // A feed runs for months, and its lines are a log. So a full disk must not make it fail, as it does other commands.
    if (flags.once !== true) process.stdout.removeAllListeners("error").on("error", () => undefined);
    const write = flags.record === undefined ? undefined : openHistoryFile(flags.record, output.progress);
    const say = (feed: string, message: string): void => {
      const at = new Date().toISOString();
      output.answer({ at, feed, message }, printable([`${at.slice(0, 19)}Z ${feed}: ${message}`]));
    };
    await followFeeds(commands, wanted, { ...flags, ...rounds, tournamentRounds, write, say });
  });
  onDeskOf(shell)(
    program
      .command("feeds")
      .description("show each feed's last success, its quota, and what waits for a person")
      .option("--forget <name>", "remove a feed that has stopped, with its credit line"),
    listFeeds,
  );
}

async function signIn(url: URL, env: Shell["env"]): Promise<QuorumbookClient> {
  const { token, username, password } = credentialsFrom(env);
  const client = new QuorumbookClient({ url: url.href, key: token });
  if (token !== undefined) return client;
  if (username === undefined || password === undefined) {
    throw new CommandError(
      'put a key into QUORUMBOOK_TOKEN. "quorumbook keys create NAME --scope feed" makes one',
      exitCodes.config,
    );
  }
  const problem = await client.login(username, password);
  if (problem === null) return client;
  throw problem.status === 0
    ? new CommandError(`${url.origin} does not respond. Start the system, or name it with --url`)
    : refusalOf(problem);
}

/** The book says in a header that a key is about to end. If it does not answer, the feed's own requests show that. */
async function warnOfKeyEnd(url: URL, env: Shell["env"], warn: (line: string) => void): Promise<void> {
  const { token } = credentialsFrom(env);
  if (token === undefined) return;
  const request = { headers: { authorization: `Bearer ${token}` }, signal: AbortSignal.timeout(10_000) };
  const response = await fetchOverHttp1(addressOf(url, "/api/admin/feeds"), request).catch(() => undefined);
  await response?.body?.cancel();
  const endsAt = response?.headers.get("book-key-ends");
  if (endsAt) warn(`Warning: this API key expires at ${endsAt}. Create a new one.`);
}

async function listFeeds({ desk, output }: Context, { forget }: { readonly forget?: string }): Promise<void> {
  let { items } = await desk.ask((commands) => commands.call("GET /api/admin/feeds", { query: {} }));
  if (forget !== undefined) {
    if (!items.some(({ name }) => name === forget))
      throw new CommandError(`no feed has the name "${forget}"`);
    ({ items } = await desk.ask((commands, key) =>
      commands.call("DELETE /api/feeds/:name", { params: { name: forget } }, key),
    ));
  }
  const time = (text: string | null): string => (text === null ? "-" : `${text.slice(0, 16)}Z`);
  const rows = items.map(({ name, lastSuccessAt, nextAt, quotaLeft, error }) => [
    name,
    time(lastSuccessAt),
    time(nextAt),
    String(quotaLeft ?? "-"),
    error ?? "",
  ]);
  const waiting = items.flatMap((feed) => [
    ...(feed.notices ?? []).map((notice) => `${feed.name}: ${notice}`),
    ...new Set(
      [...(feed.proposals ?? []), ...feed.waiting].map(
        ({ ref, name, reason }) => `Waits: ${name} (${ref}): ${reason}`,
      ),
    ),
  ]);
  const header = ["feed", "last success", "next question", "quota left", "error"];
  output.answer(
    { items },
    items.length === 0 ? "No feed has reported." : [table([header, ...rows]), ...waiting].join("\n"),
  );
}
