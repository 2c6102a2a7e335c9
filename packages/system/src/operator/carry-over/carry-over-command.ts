// `quorumbook carry-over`: what an ended site has and this book lacks. Only decisions that take rights away are repeated here.
import { tmpdir } from "node:os";
import type { Command } from "commander";
import { lackingAccounts, revoke } from "@quorumbook/auth-server";
import type { Book, PaymentView, UserId } from "@quorumbook/betting-core";
import { BookNotes, placeOf } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { storeOf } from "../accounts/account-commands.ts";
import { refuseGaps, textsOf } from "../backup/gaps.ts";
import { isContinuous, namingAddress, sourceReader, useSource } from "../backup/open-source.ts";
import type { Restorable } from "../backup/restorable.ts";
import { confirm, type Context, contextOf, type PreviewOptions } from "../desk/desk-command.ts";
import type { Desk } from "../desk/desk.ts";
import { openerOf } from "../backup/backup-key.ts";
import { readRunningBook } from "../backup/read-running-book.ts";
import type { Connection } from "../online/connection.ts";
import { Refused } from "../online/refused.ts";
import type { Shell } from "../shell.ts";
import { compareBooks, hasOtherMoney, type OwnAction, partingOf, type Restriction } from "./compare-books.ts";
import { lackingLines, limitsWords, restrictionWords, revocationWords, timeOf } from "./difference-words.ts";

interface Options extends PreviewOptions {
  readonly key: string;
  readonly book?: string;
}

const SNAPSHOT_MS = 600_000;
const PAGE = 200;

const HELP = `
Run it at the restored site, where auth-server runs, with its QUORUMBOOK_AUTH_DATA and DATABASE_URL, or in the folder of
quorumbook start. Start the fenced site first, so that it completes its backup, or take a backup file there.
It carries over exclusions, stricter terms, links of accounts, revoked API keys and invitations, disabled and erased users, lowered
roles, and the revocation of old passwords, passkeys and mail addresses. It moves no money, and gives nobody a right.
It exits with 3 if a decision could not be carried over. It is safe to retry.`;

export function carryOverCommand(program: Command, shell: Shell): void {
  shell
    .online(program.command("carry-over"), "an admin")
    .description("compare with the replaced cluster, and reapply its exclusions and revocations")
    .argument(
      "<source>",
      "the QUORUMBOOK_BACKUP_URL of the fenced site, or a backup file from there",
      sourceReader(shell),
    )
    .requiredOption("--key <file>", "the private key of backup-key", shell.readPath)
    .option("--book <id>", "the fenced book (default: the one that this book has replaced)")
    .option("--dry-run", "show the preview and change nothing")
    .option("-y, --yes", "do not ask after the preview; a script needs this")
    .addHelpText("after", HELP)
    .action(async (source: string, options: Options, command: Command) => {
      const context = await contextOf(shell, command);
      const { api } = shell.of(command);
      const { env, output } = context;
      const bookId = await livingBookId(api);
      const book =
        options.book ?? (isContinuous(source) ? await predecessorOf(bookId, source, context) : undefined);
      const wanted = { key: options.key, ...(book !== undefined && { book }) };
      await useSource(
        source,
        wanted,
        { env, progress: output.progress, workIn: tmpdir() },
        async (opened) => {
          const ended = await opened.state();
          if (ended.gaps.some(({ isHole }) => isHole)) refuseGaps(ended.gaps);
          for (const text of textsOf(ended))
            output.progress(`Warning: the fenced site's backup is incomplete: ${text}`);
          const patience = { waitMs: SNAPSHOT_MS, progress: output.progress };
          // Only its memory is asked, so it needs no archive of its own.
          const { book: living } = await readRunningBook(
            api,
            ended.archive,
            patience,
            await openerOf(options.key),
          );
          await carryOver(context, ended, living, options);
        },
      );
    });
}

async function carryOver(context: Context, ended: Restorable, living: Book, options: Options): Promise<void> {
  const { desk, output } = context;
  const money = (units: number): string => desk.money(units);
  const parting = partingOf(ended.book, living);
  if (parting === undefined)
    throw new CommandError(
      living.name === undefined
        ? "this book has no id yet, so it does not know of its restore, and cannot be compared"
        : "this book was not restored from that one. See: quorumbook books",
    );
  const own = await actionsSince(desk, parting.index);
  const compared = compareBooks(ended.book, living, { parting, own, now: Math.max(Date.now(), living.at) });
  const books = { ...compared, payments: await stillLacking(desk, compared.payments) };
  const store = storeOf(context);
  const accounts = ended.accounts && (await lackingAccounts(store, ended.accounts()));
  const wanted = accounts?.revocations ?? [];
  // After an erasure nobody could tell whose money that is.
  const unerased = wanted.filter(
    ({ kind, userId }) => kind === "erase" && hasOtherMoney(ended.book, living, userId as UserId),
  );
  const revocations = wanted.map((one) =>
    unerased.includes(one) ? { ...one, kind: "disable" as const } : one,
  );
  const decisions = [
    ...books.restrictions.map((one) => ({
      kind: one.kind,
      userId: one.userId,
      words: restrictionWords(one, money),
    })),
    ...revocations.map((one) => ({ kind: one.kind, userId: one.userId, words: revocationWords(one) })),
  ];
  const lacking = lackingLines(books, accounts, money);
  const copiedAt = timeOf(ended.life?.completeAt ?? ended.at);
  const words = [
    `The two books diverged at ${timeOf(parting.at)}. The copy of the fenced site is of ${copiedAt}.`,
    ...(accounts === undefined ? ["It has no accounts, so only the books were compared."] : []),
    ...(lacking.length === 0
      ? ["It has nothing that this book lacks. If that site has not run since, start it, and try again."]
      : ["Only the fenced site has these:", ...lacking]),
    ...(books.payments.length > 0
      ? ["Payments are entered from the provider's statement: quorumbook reconcile"]
      : []),
    ...books.lowerLimits.map(
      ({ userId, limits }) =>
        `Ask id:${userId} to set these limits again, because nobody else can: ${limitsWords(limits, money)}`,
    ),
    ...unerased.map(
      ({ username }) =>
        `${username} was erased there, but has another balance or other open bets here, and is only disabled. Settle that money, and then erase the account.`,
    ),
    ...(decisions.length === 0
      ? ["There is nothing to carry over."]
      : ["To be carried over:", ...decisions.map((one) => `  ${one.words}`)]),
  ].join("\n");
  const dated = <Row extends { readonly at: number }>(row: Row) => ({ ...row, at: timeOf(row.at) });
  const json = {
    partedAt: timeOf(parting.at),
    copiedAt,
    bets: books.bets.map(dated),
    payments: books.payments.map(({ id, lastingId, userId, kind, amount, state, reference }) => ({
      id,
      lastingId,
      userId,
      kind,
      amount,
      state,
      reference,
    })),
    transfers: books.transfers.map(dated),
    actions: books.actions.map(dated),
    accounts: accounts?.lacking.map(dated) ?? null,
    lowerLimits: books.lowerLimits,
    unerased: unerased.map(({ userId }) => userId),
    decisions,
  };
  if (decisions.length === 0) return output.answer(json, words);
  if (!options.yes && !options.dryRun && !process.stdin.isTTY) {
    output.progress(words);
    throw new CommandError("nothing was changed. To go ahead without a terminal, add --yes");
  }
  if (!(await confirm(output, options, { json, words }))) return;

  // The book comes first, because a revocation may end the login of this command.
  const refusals: (string | undefined)[] = [];
  for (const one of books.restrictions) refusals.push(await restrict(desk, one));
  refusals.push(...(await revoke(store, revocations)));
  const done = decisions.map((one, place) => ({ ...one, refusal: refusals[place] ?? null }));
  const failed = done.filter(({ refusal }) => refusal !== null);
  output.answer(
    { ...json, decisions: done },
    `Carried over: ${done.length - failed.length} of ${done.length}.`,
  );
  if (failed.length > 0)
    throw new CommandError(
      ["these were not carried over:", ...failed.map((one) => `  ${one.words}: ${one.refusal}`)].join("\n"),
      exitCodes.incomplete,
    );
}

/** @throws CommandError if the book at this address has ended itself */
async function livingBookId(api: Connection): Promise<string> {
  await api.signIn();
  if ((await api.cluster()).nodes.some(({ reachable, ended }) => reachable && ended !== undefined))
    throw new CommandError(
      `the book at ${api.url.origin} is fenced. Run this at the site that has replaced it`,
    );
  const answer = await api.fetch("/api/rules", {});
  await answer.body?.cancel();
  return answer.headers.get("book-id") ?? "";
}

async function predecessorOf(bookId: string, address: string, { env, output }: Context): Promise<string> {
  const place = placeOf(address, env, "the address", output.progress);
  const began = await namingAddress(address, new BookNotes(place, bookId).read("began"));
  const { from, replaced = [] } = began?.says ?? {};
  const id = replaced.find((one) => one === from) ?? replaced[0] ?? from;
  if (id !== undefined) return id;
  throw new CommandError(
    `this address does not say which book ${bookId} has replaced. Name the fenced one with --book; quorumbook books lists all`,
  );
}

async function actionsSince(desk: Desk, index: number): Promise<OwnAction[]> {
  const rows = await desk.list(async (commands, cursor) => {
    const page = await commands.audit(cursor);
    const isLast = page.ok && page.value.items.some((row) => row.index <= index);
    return page.ok && isLast ? { ...page, value: { ...page.value, nextCursor: null } } : page;
  });
  return rows.flatMap((row) => (row.index > index ? [{ ...row, at: Date.parse(row.at) }] : []));
}

/** `reconcile` may have entered some of them since. */
async function stillLacking(desk: Desk, payments: readonly PaymentView[]): Promise<PaymentView[]> {
  const lacking: PaymentView[] = [];
  for (const [userId, ofUser] of Map.groupBy(payments, (payment) => payment.userId)) {
    const known = await desk.list((commands, cursor) =>
      commands.call("GET /api/admin/payments", {
        query: { userId, limit: PAGE, ...(cursor !== null && { cursor }) },
      }),
    );
    const isKnown = ({ lastingId, reference, state }: PaymentView): boolean =>
      known.some(
        (one) =>
          one.state === state &&
          (one.lastingId === lastingId || (reference !== null && one.reference === reference)),
      );
    lacking.push(...ofUser.filter((one) => !isKnown(one)));
  }
  return lacking.toSorted((one, other) => one.id - other.id);
}

/** @returns why the book has refused it */
async function restrict(desk: Desk, one: Restriction): Promise<string | undefined> {
  const params = { id: one.userId };
  const reason = "carried over from the ended site";
  try {
    if (one.kind === "break") {
      const body = { until: timeOf(one.until), reason: `${reason}, where it was set by: ${one.by}` };
      await desk.ask((commands, key) =>
        commands.call("POST /api/admin/users/:id/break", { params, body }, key),
      );
    } else if (one.kind === "link") {
      const body = { otherId: one.otherId, reason };
      await desk.ask((commands, key) =>
        commands.call("POST /api/admin/users/:id/link", { params, body }, key),
      );
    } else await desk.ask((commands, key) => commands.setCustomerTerms(one.userId, one.terms, reason, key));
    return undefined;
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return error.code === "not_found"
      ? `this book has no such customer. Run quorumbook recreate-user ${one.userId} NAME, sign in once on the page with its password, and repeat this command. Only then give the customer that password`
      : error.message;
  }
}
