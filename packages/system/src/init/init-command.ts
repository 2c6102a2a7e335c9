// `quorumbook init`: a few questions, and a file of settings for `start`.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { parseEnv } from "node:util";
import { cleanText } from "@quorumbook/server-kit";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { ownCommand, parseOptions } from "../lib/options.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { NO_BACKUP, setUpBackup } from "./backup-place.ts";
import type { BookSettings } from "./choose-backup-key.ts";
import { ENV_FILE, envLine } from "../config/env-file.ts";
import {
  checkSources,
  type Keys,
  type Prompt,
  sourcesInWords,
  tryFeeds,
  warningsOn,
} from "./init-sources.ts";
import { readPlacement } from "../config/placement.ts";
import {
  GAMES,
  type Habit,
  habitsInWords,
  LONG_SESSIONS,
  ONE_NODE,
  NO_POLICY,
  realMoneyInWords,
  RECOMMENDED,
} from "../config/recommended.ts";
import { readDataDir } from "../config/settings.ts";
import { answersIn } from "./kept-answers.ts";
import {
  ADMINS,
  type Answers,
  BACKUP,
  BANKROLL,
  GAME,
  type Question,
  QUESTIONS,
  REACH,
  reachOf,
} from "./questions.ts";
import { replaceSettings, settingsToKeep } from "./replace-file.ts";
import { fileOf } from "./settings-file.ts";
import { checkSite, SITE_QUESTIONS, siteInWords } from "./site-questions.ts";

const command = () =>
  ownCommand("init")
    .description(
      `Asks a few questions, and writes ${ENV_FILE} in this folder. ${typedCommand("start")} reads it.`,
    )
    .option("--name <name>", "the book's name (Quorumbook)")
    .option(
      "--kind <kind>",
      "club: play money, a leaderboard, an allowance and invitations (the default); operator: money through a cashier, no gift, a second factor for staff; site: the users and coins of your own site",
    )
    .option("--origins <list>", "the addresses of a site's pages, such as https://fans.example")
    .option("--coins <name>", "what a site calls its coins (coins)")
    .option(
      "--stake <amount>",
      "a site's usual stake, from which depths, limits and the house's money follow (100)",
    )
    .option(
      "--game <game>",
      "what a club plays: score or result, for points, or money (result, or money with --no-recommended); a terminal offers score",
    )
    .option("--currency <code>", "such as EUR, GBP or JPY (EUR)")
    .option(
      "--domain <name>",
      "serve HTTPS at this name, such as bets.example; none: this machine only (none); a terminal also offers a club its local network",
    )
    .option(
      "--feeds <list>",
      "where matches come from, such as openfootball:en.1 (a club's default); none: your own files; a terminal shows a club the list of competitions, and offers to choose later, on the page",
    )
    .option(
      "--backup <place>",
      "where the continuous backup goes: a folder on another disk, or s3://bucket/prefix; an operator or a site needs it, or must type none (none)",
    )
    .option(
      "--admins <count>",
      "2: results and money wait for a second admin; 1: a sole owner decides alone (2 for an operator, 1 for a club)",
    )
    .option(
      "--bankroll <amount>",
      "the money that the house has set aside for bets, such as 50000; an operator needs it, and a terminal asks",
    )
    .option(
      "--cluster <address>",
      "make this machine, at this IP address or host name, the first of a cluster; see docs/operate/cluster.md; on a stopped member: give it this new address; in a container, QUORUMBOOK_ADDRESS takes the place of this option",
    )
    .option("--try", "ask those sources once, and say what they have today; a terminal offers that by itself")
    .option("--recommended", "turn on what is recommended for that kind (the default)")
    .option(
      "--no-recommended",
      "leave out a club's usual game and habits, or an operator's policies, such as verified customers; the rules that protect money stay",
    )
    .option("--yes", "take the default for each question that has no option")
    .option(
      "--force",
      `change an existing ${ENV_FILE}, and save the old one next to it; what you do not repeat is kept`,
    );

interface Terminal {
  readonly input: NodeJS.ReadableStream & { readonly isTTY?: boolean };
  readonly output: NodeJS.WritableStream;
}

/** @returns the exit code */
export async function initCommand(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  terminal: Terminal,
  file = ENV_FILE,
  book: BookSettings = {},
): Promise<number> {
  const options = parseOptions(command(), argv, (text) => terminal.output.write(text));
  if (options === undefined) return exitCodes.ok;
  // foundCluster takes out the one that counts.
  if (options.has("cluster")) throw new CommandError("--cluster names one address, which is this machine's");
  if (existsSync(file) && !options.has("force")) {
    throw new CommandError(`${file} exists already. Edit it, or change it with --force`);
  }
  gameOf(options.get("game"));
  const old = settingsToKeep(file);
  const kept = answersIn(old);
  const dataDir = readDataDir(env["QUORUMBOOK_DATA"] ? env : old);
  const hasBook = existsSync(join(dataDir, "quorumbook.json"));
  // The old figure is in minor units of the old currency.
  const needsBankroll = (currency?: string): boolean =>
    !hasBook &&
    !env["QUORUMBOOK_BANKROLL"] &&
    (!old["QUORUMBOOK_BANKROLL"] || currency !== (kept.currency ?? "EUR"));
  const { answers, keys } = await ask(options, env, terminal, { kept, hasBook, needsBankroll });
  checkSite(answers, options, { hasBook, keptKind: kept.kind });
  const isNewSite = answers.kind === "site" && !hasBook;
  const isSameKind = answers.kind === kept.kind;
  const game = gameOf(options.get("game") ?? (answers.game === kept.game ? undefined : answers.game));
  if (game !== undefined && answers.kind !== "club") throw new CommandError("--game is only for --kind club");
  const isNewOperator = answers.kind === "operator" && !hasBook;
  if (isNewOperator && needsBankroll(answers.currency) && answers.bankroll === "")
    throw new CommandError(
      "a book for real money measures its risk against its bankroll. Add --bankroll with the amount that the house has set aside, such as --bankroll 50000",
    );
  if ((isNewOperator || isNewSite) && answers.backup === "" && !decidesBackup(env))
    throw new CommandError(
      `${isNewSite ? "a site's book" : "a book for real money"} needs a backup. Add --backup with a folder on another disk, or s3://bucket/prefix. To do without one, add --backup none`,
    );
  const place = answers.backup === "none" ? "" : answers.backup;
  const isRecommended = options.has("recommended") || !(options.has("no-recommended") || isSameKind);
  const habits = RECOMMENDED.filter(
    (habit) =>
      isRecommended &&
      habit.kinds.some((kind) => kind === answers.kind) &&
      !((hasBook || old["QUORUMBOOK_NODES"]) && habit === ONE_NODE) &&
      !(hasBook && habit === LONG_SESSIONS) &&
      !((game || isSameKind) && habit === GAMES.result),
  );
  const hasPolicy = !options.has("no-recommended");
  if (isNewOperator && !hasPolicy) habits.push(NO_POLICY);
  const backup = await setUpBackup(place, env, file, book);
  const database = hasBook ? [] : databaseLines(env);
  const others = { ...keys, ...parseEnv([...backup.lines, ...database].join("\n")) };
  const text = fileOf({ answers, habits: habits.concat(game ?? []), others, old, hasBook });
  const replaced = replaceSettings(file, text);
  const isContainer = readPlacement(env) !== undefined;
  terminal.output.write(
    `Wrote ${file}.${isContainer ? "" : ` Start the book with: ${typedCommand("start")}`}\n`,
  );
  for (const line of replaced) terminal.output.write(`${line}\n`);
  if (env["DATABASE_URL"] && env["DATABASE_URL"] !== old["DATABASE_URL"])
    terminal.output.write(
      database.length > 0
        ? `The accounts will be in the database of DATABASE_URL, which is saved in ${file}.\n`
        : `Warning: DATABASE_URL is set, but was not saved. Add it to ${file}, or a start without it keeps the accounts in SQLite.\n`,
    );
  if (game !== undefined) terminal.output.write(`${game.does}\n`);
  const inWords = [
    ...(isNewOperator && !isSameKind ? realMoneyInWords(hasPolicy) : []),
    ...(isNewSite ? siteInWords(answers) : []),
    ...habitsInWords(habits, game),
  ];
  if (inWords.length > 0)
    terminal.output.write(
      ["The book has these settings:", ...inWords.map((does) => `  ${does}`), ""].join("\n"),
    );
  for (const line of warningsOn(answers.feeds, answers.kind, keys, file)) terminal.output.write(`${line}\n`);
  for (const line of backup.advice) terminal.output.write(`${line}\n`);
  if (!hasBook && place === "" && !(isContainer && env["QUORUMBOOK_BACKUP_URL"]))
    terminal.output.write(`${NO_BACKUP}\n`);
  if (hasBook) {
    terminal.output.write(
      `The book in ${dataDir} keeps its currency and rules.${isContainer ? "" : " For a new book, start with --fresh, which moves this one aside."}\n`,
    );
  }
  if (isNewOperator && !options.has("currency") && kept.currency === undefined && !willAsk(options))
    terminal.output.write(
      `The currency is ${answers.currency}. For another, run this again before the first start, with --force, --currency and --bankroll.\n`,
    );
  if (hasBook && options.get("admins") === "1")
    terminal.output.write(
      `If the book requires two admins now, end that with: ${typedCommand("guards --second-admin none --reason TEXT")}\n`,
    );
  if (answers.admins === "2")
    terminal.output.write(
      `After the start, create the second admin with: ${typedCommand("create-admin NAME")}\n${isNewOperator ? "If you run the book alone, run this again before the first start, with --force --admins 1.\n" : ""}`,
    );
  if (answers.kind === "operator")
    terminal.output.write("Real money needs a licence. Read docs/start/operator.md first.\n");
  if (isNewSite)
    terminal.output.write(
      "The first start prints your site's API key. Coins that are worth money may need a licence. Read docs/guides/your-own-site.md.\n",
    );
  const write = (text: string) => void terminal.output.write(text);
  if (
    options.has("try") &&
    answers.feeds !== "" &&
    !(await tryFeeds(answers.feeds, { ...env, ...keys }, write))
  )
    throw new CommandError(`a source does not work. Fix ${file}, or run init again with --force`);
  return exitCodes.ok;
}

function decidesBackup(env: NodeJS.ProcessEnv): boolean {
  return Boolean(env["QUORUMBOOK_BACKUP_URL"]) || env["QUORUMBOOK_NO_BACKUP"] === "1";
}

function databaseLines(env: NodeJS.ProcessEnv): string[] {
  if (!env["DATABASE_URL"]) return [];
  return ["DATABASE_URL", "QUORUMBOOK_KEYS_SECRET"].flatMap((name) => {
    const value = env[name];
    return value ? [envLine(name, value)] : [];
  });
}

function gameOf(typed: string | undefined): Habit | undefined {
  if (!typed) return undefined;
  if (typed === "result" || typed === "score" || typed === "money") return GAMES[typed];
  throw new CommandError(`--game must be result, score or money, not "${typed}"`);
}

function willAsk(options: ReadonlyMap<string, string>): boolean {
  return !options.has("yes") && QUESTIONS.some(({ flag }) => !options.has(flag));
}

interface Known {
  /** The answers that the old file stands for. */
  readonly kept: Partial<Answers>;
  readonly hasBook: boolean;
  readonly needsBankroll: (currency?: string) => boolean;
}

async function ask(
  options: ReadonlyMap<string, string>,
  env: NodeJS.ProcessEnv,
  { input, output }: Terminal,
  { kept, hasBook, needsBankroll }: Known,
) {
  const answers: Partial<Answers> = {};
  const wrong = ({ flag, form }: Question, typed: string) => `--${flag} must be ${form}, not "${typed}"`;
  for (const question of [...QUESTIONS, ...SITE_QUESTIONS, BACKUP, ADMINS, BANKROLL]) {
    const typed = options.get(question.flag);
    if (typed === undefined) continue;
    const answer = question.read(cleanText(typed));
    if (answer === undefined) throw new CommandError(wrong(question, typed));
    answers[question.flag] = answer;
  }
  const reader = willAsk(options) ? createInterface({ input, terminal: false }) : undefined;
  const lines = reader?.[Symbol.asyncIterator]();
  const prompt: Prompt = async (text) => {
    if (lines !== undefined) output.write(`${text}${input.isTTY ? " " : "\n"}`);
    const line = await lines?.next();
    return line?.done === false ? cleanText(line.value) : undefined;
  };
  const answerTo = async (question: Question, usual: string, old = kept[question.flag]): Promise<string> => {
    const fallback = old === undefined ? usual : old || "none";
    if (question.choices !== undefined) output.write(`${question.choices}\n`);
    for (;;) {
      const line = await prompt(fallback === "" ? question.text : `${question.text} [${fallback}]`);
      if (!line && old !== undefined) return old;
      // The input has ended, so a question without a default stays unanswered.
      if (line === undefined && fallback === "") return "";
      const typed = (line ?? question.unanswered) || fallback;
      const answer = question.read(typed);
      if (answer !== undefined) return answer;
      // A script's next line is meant for the next question.
      if (!input.isTTY) throw new CommandError(wrong(question, typed));
      output.write(`The answer must be ${question.form}.\n`);
    }
  };
  const isPerson = input.isTTY === true && lines !== undefined;
  const write = (text: string) => void output.write(text);
  /** An organiser decides the game instead of a currency, and who reaches the club instead of a domain. */
  const askOrganiser = async ({ flag }: Question): Promise<void> => {
    if (flag === "currency") {
      const answer = options.get("game") ?? (await answerTo(GAME, GAME.fallback(answers)));
      const isGame = Object.hasOwn(GAMES, answer);
      if (isGame) answers.game = answer;
      if (answer !== "money") answers.currency ??= isGame ? (kept.currency ?? "EUR") : answer;
    }
    // Whoever gave a currency for the game expects the plain question. A container's ports are published from outside.
    if (
      flag === "domain" &&
      answers.domain === undefined &&
      answers.game &&
      readPlacement(env) === undefined
    ) {
      const old = kept.domain === "" ? (kept.host ? "network" : "computer") : kept.domain;
      const reach = await answerTo(REACH, REACH.fallback(answers), old);
      Object.assign(answers, reach === old ? { domain: kept.domain } : reachOf(reach));
    }
  };
  let keys: Keys | undefined = {};
  try {
    for (const question of QUESTIONS) {
      if (isPerson && answers.kind === "club") await askOrganiser(question);
      const isSource = question.flag === "feeds";
      if (answers.kind === "site" && question.flag === "currency") {
        for (const one of SITE_QUESTIONS) answers[one.flag] ??= await answerTo(one, one.fallback(answers));
        answers.currency = "XXX";
      }
      // A site opens its own questions, unless an option names feeds.
      if (answers.kind === "site" && isSource) answers.feeds ??= kept.feeds ?? "";
      let given = answers[question.flag];
      if (isSource && given === undefined && lines !== undefined)
        write(sourcesInWords(answers.kind === "club" ? "club" : "operator", answers.game !== "score"));
      do {
        const answer = given ?? (await answerTo(question, question.fallback(answers, isPerson)));
        answers[question.flag] = answer;
        given = undefined;
        if (isSource && isPerson) {
          const chosen = await checkSources(answer, env, prompt, write);
          answers.feeds = chosen?.feeds ?? answer;
          keys = chosen?.keys;
        }
      } while (keys === undefined);
    }
    const mustType = answers.kind !== "club" && !hasBook && !decidesBackup(env);
    const backup = mustType
      ? { ...BACKUP, read: (typed: string) => BACKUP.read(typed) || undefined }
      : BACKUP;
    answers.backup ??=
      isPerson || answers.kind === "site"
        ? await answerTo(backup, BACKUP.fallback(answers))
        : (kept.backup ?? "");
    if (answers.kind === "operator" && !hasBook) {
      const usual = ADMINS.fallback(answers);
      answers.admins ??= isPerson ? await answerTo(ADMINS, usual) : (kept.admins ?? usual);
      if (isPerson && needsBankroll(answers.currency)) answers.bankroll ??= await answerTo(BANKROLL, "");
    }
  } finally {
    reader?.close();
  }
  return {
    answers: { game: "", host: kept.host ?? "", admins: "", bankroll: "", ...answers } as Answers,
    keys,
  };
}
