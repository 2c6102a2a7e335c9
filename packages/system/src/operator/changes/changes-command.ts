// `quorumbook changes`: follows the list of changes, and prints it or posts it as webhooks. It is an ordinary client, so no
// node ever calls out.
import { ChangesRefused, followChanges, type Change, type Problem } from "@quorumbook/client";
import { CHANGE_TYPES } from "@quorumbook/betting-core/internal";
import { raise } from "@quorumbook/raft-store/platform";
import { type Command, InvalidArgumentError } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { stopSignals } from "../../lib/stop-signals.ts";
import { readUrl } from "../lib/readers.ts";
import { failureOf } from "../online/refused.ts";
import type { Shell } from "../shell.ts";
import { CursorFile, isCursor } from "./cursor-file.ts";
import { postItems } from "./post-items.ts";
import { webhookSecrets } from "./webhook.ts";

interface Flags {
  readonly from?: string;
  readonly cursorFile?: string;
  readonly post?: URL;
  readonly types?: ReadonlySet<string>;
  readonly batch?: number;
  readonly once?: true;
}

/** A script that asks once outlasts an election, but does not hang on a book that is down. */
const TRIES_ONCE = 6;

/** The size of a page of the feed. */
const BATCH_MAX = 1_000;

/** Without these, a receiver would not learn that items are missing. */
const ALWAYS_SENT = ["bookRestored", "archiveDeleted"];

const HELP = `
It prints one line of JSON for each item, and then waits for more. Sign in with an admin's key of the scope read.
With --post, each item or batch is a request, signed as in Standard Webhooks with each secret in QUORUMBOOK_WEBHOOK_SECRET.
A request is retried until the receiver responds with a 2xx status, and only then does the next one follow.
  quorumbook changes --once | jq .type
  quorumbook changes --post https://crm.example/hooks --cursor-file crm.cursor --from now`;

export function changesCommand(program: Command, shell: Shell, out: NodeJS.WritableStream): void {
  const command = program
    .command("changes")
    .description("follow all bets, payouts, results and payments, or post them as webhooks")
    .option("--cursor-file <file>", "save the cursor in this file, and resume from there", shell.readPath)
    .option("--from <cursor>", "where to begin if there is no such file yet: a cursor, or now", readCursor)
    .option("--post <address>", "post each item there; needs --cursor-file", readUrl)
    .option("--types <list>", "only items of these types, such as deposit,withdrawal", readTypes)
    .option(
      "--batch <size>",
      `with --post: send up to this many items in one request, at most ${BATCH_MAX}`,
      readBatch,
    )
    .option("--once", "stop at the newest item, instead of waiting for more")
    .addHelpText("after", HELP);
  shell.online(command, "an admin").action(async ({ from, cursorFile, post, types, batch, once }: Flags) => {
    const { api, output } = shell.of(command);
    if (post !== undefined && cursorFile === undefined)
      throw new CommandError(
        "--post needs --cursor-file, or a restart would post everything again",
        exitCodes.usage,
      );
    if (post === undefined && batch !== undefined)
      throw new CommandError("--batch needs --post", exitCodes.usage);
    const receiver = post && { url: post, secrets: webhookSecrets(shell.env, post), warn: output.progress };
    const file = cursorFile === undefined ? undefined : new CursorFile(cursorFile);
    await api.signIn();

    let troubles: string[] = [];
    const onTrouble = (problem: Problem): void => {
      if (once && troubles.length === TRIES_ONCE) throw failureOf(problem);
      if (problem.detail !== troubles.at(-1)) output.progress(`${problem.detail} (trying again)`);
      troubles = [...troubles, problem.detail].slice(-TRIES_ONCE);
    };
    const signals = receiver === undefined ? [] : stopSignals();
    const saveAndStop = (signal: NodeJS.Signals): void => {
      file?.flush();
      raise(signal);
    };
    for (const signal of signals) process.once(signal, saveAndStop);
    try {
      for await (const page of followChanges(api.client(), {
        cursor: file?.cursor ?? from,
        once,
        onTrouble,
      })) {
        troubles = [];
        const items = page.items.filter(({ type }) => types?.has(type) ?? true);
        if (receiver === undefined) {
          await print(out, items);
          file?.keep(page.nextCursor);
        } else {
          await postItems(receiver, items, batch, (cursor) => file?.keepSoon(cursor));
          file?.keepSoon(page.nextCursor);
        }
      }
    } catch (error) {
      throw error instanceof ChangesRefused ? explained(error.problem, cursorFile) : error;
    } finally {
      for (const signal of signals) process.off(signal, saveAndStop);
      file?.flush();
    }
  });
}

function readTypes(text: string, earlier: ReadonlySet<string> | undefined): ReadonlySet<string> {
  const types = (text.match(/[^\s,;]+/g) ?? [""]).map((name) => {
    const type = CHANGE_TYPES.find((known) => known.toLowerCase() === name.toLowerCase());
    if (type !== undefined) return type;
    throw new InvalidArgumentError(`There is no type "${name}". The types are ${CHANGE_TYPES.join(", ")}.`);
  });
  return new Set([...(earlier ?? ALWAYS_SENT), ...types]);
}

function readBatch(text: string): number {
  const size = Number(text);
  if (Number.isInteger(size) && size >= 1 && size <= BATCH_MAX) return size;
  throw new InvalidArgumentError(`Must be a whole number from 1 to ${BATCH_MAX}.`);
}

function readCursor(text: string): string {
  if (text === "now" || isCursor(text)) return text;
  throw new InvalidArgumentError("Must be now, or the cursor of an item.");
}

/** Resolves when the reader has the lines, so that the file never gets ahead of them. */
function print(out: NodeJS.WritableStream, items: readonly Change[]): Promise<void> {
  const lines = items.map((change) => `${JSON.stringify(change)}\n`).join("");
  return new Promise((resolve, reject) => out.write(lines, (error) => (error ? reject(error) : resolve())));
}

/** Only a person knows what the receiver must undo after a restore, so the command does not go on by itself. */
function explained(problem: Problem, cursorFile: string | undefined): CommandError {
  const failure = failureOf(problem);
  if (problem.code !== "cursor_outdated") return failure;
  const way =
    cursorFile === undefined ? "Give that cursor to --from." : `Write that cursor into ${cursorFile}.`;
  return new CommandError(`${failure.message} ${way}`, exitCodes.damaged);
}
