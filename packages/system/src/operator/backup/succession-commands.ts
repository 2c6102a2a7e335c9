// `quorumbook books`, `lift-mark`, `lift-hold` and `accept-store`: which book has the address of a backup, and may pay.
import type { KeyObject } from "node:crypto";
import type { Command } from "commander";
import {
  type AcceptedStore,
  BookCopy,
  BookNotes,
  endBook,
  liftMark,
  newMark,
  type OffSiteKey,
  type Place,
  placeOf,
  receiptKeyOf,
  rivalsIn,
  STORE_PATH,
} from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { askHere } from "../desk/ask-here.ts";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { acceptLoss } from "./accept-loss.ts";
import { offSiteKeysIn, type Opener, openerOf } from "./backup-key.ts";
import { booksIn, booksTable } from "./choose-book.ts";
import { lineOf, receiptKeyFileOf } from "./line-of-books.ts";
import { namingAddress, sourceReader } from "./open-source.ts";
import { watch } from "./take-address.ts";

const ADDRESS = "the QUORUMBOOK_BACKUP_URL of a continuous backup";

const LIFT_MARK_HELP = `
Use it if a restore was a mistake. The book takes writes again within seconds, and the book that replaced it is fenced.
The book lacks what the other has done meanwhile, so it continues like a restored book: its withdrawals are held
until quorumbook reconcile has compared it with the provider.`;

const LIFT_HOLD_HELP = `
A book with a backup holds payouts while it cannot reach backup storage. Lift that hold only if you know that no other
site runs this book, and that no disk was reverted. Otherwise a withdrawal can be paid twice.
It never lifts the hold of a known fork or rollback.`;

const ACCEPT_STORE_HELP = `
Run it in the book's folder on a server, after you have replaced the backup's disk or bucket. It needs no login.
The new storage gets a full copy, and payouts resume. The old storage may have had a fencing marker, so first make sure
that no other site runs this book. If a disk is only not mounted, mount it instead.
If the storage is in order, the command gives up the former addresses that could not get the note of a move.

--discard-missing-entries has the consequences of a restore: the book gets a new id, and holds withdrawals until
quorumbook reconcile. It first watches the backup for up to two minutes, and refuses while another site is running.`;

export function successionCommands(program: Command, shell: Shell): void {
  shell
    .local(program.command("books"))
    .description("list the books at the address of a backup, and which replaced which")
    .argument("<address>", ADDRESS, sourceReader(shell))
    .action(async (address: string, _, command: Command) => {
      const { output } = shell.of(command);
      const place = placeOf(address, shell.env, "the address", output.progress);
      const books = await namingAddress(address, booksIn(place));
      const items = books.map(({ copy, start, end, ranFrom, ranUntil, from, mark }) => ({
        id: copy.id,
        entries: { from: start.index, to: end },
        copied: { from: new Date(ranFrom).toISOString(), until: new Date(ranUntil).toISOString() },
        restoredFrom: from,
        endedAt: mark && new Date(mark.at).toISOString(),
        replacedBy: mark?.successor,
      }));
      output.answer({ items }, booksTable(books));
    });

  shell
    .local(program.command("lift-mark"))
    .description("remove the fencing marker that a restore has left for a book")
    .argument("<address>", ADDRESS, sourceReader(shell))
    .requiredOption("--book <id>", "the fenced book, as quorumbook books lists it")
    .requiredOption("--key <file>", "the private key of backup-key", shell.readPath)
    .option("--replace", "fence the other book although it is running")
    .addHelpText("after", LIFT_MARK_HELP)
    .action(async (address: string, options: Lift & { readonly key: string }, command: Command) => {
      const { output } = shell.of(command);
      const place = placeOf(address, shell.env, "the address", output.progress);
      const book = options.book.toLowerCase();
      const open = await openerOf(options.key);
      const ended = await namingAddress(
        address,
        giveBack(
          place,
          open,
          { ...options, book, offSite: await offSiteKeysIn(options.key) },
          output.progress,
        ),
      );
      const lines = ended.map((id) => `book ${id} is fenced. Book ${book} lacks its bets and payments`);
      output.answer(
        { book, ended },
        [
          `the fencing marker of book ${book} is removed`,
          ...lines,
          "continue at its site with: quorumbook reconcile",
        ].join("\n"),
      );
    });

  shell
    .online(program.command("lift-hold"), "an admin")
    .description("offer payouts for a while, although backup storage is unreachable")
    .option("--minutes <count>", "for how long, a day at most", readCount, 60)
    .addHelpText("after", LIFT_HOLD_HELP)
    .action(async (body: { readonly minutes: number }, command: Command) => {
      const { api, output } = shell.of(command);
      const lifted = await api.ask((commands) =>
        commands.call("POST /api/admin/payout-hold/lift", { body: { minutes: body.minutes } }),
      );
      output.answer(
        lifted,
        `Until ${lifted.until}, payouts do not wait for the backup storage. Make sure that no other site runs this book.`,
      );
    });

  shell
    .local(program.command("accept-store"))
    .description("accept new, empty backup storage, or the loss of entries after a rollback or a fork")
    .option(
      "--discard-missing-entries",
      "after a rollback or a fork: discard the entries that this cluster lacks",
    )
    .addHelpText("after", ACCEPT_STORE_HELP)
    .action(async (options: { readonly discardMissingEntries?: true }, command: Command) => {
      if (options.discardMissingEntries) return await acceptLoss(shell.env, shell.of(command).output);
      const accepted = await askHere<AcceptedStore>(
        shell.env,
        STORE_PATH,
        {},
        "the backup storage may not have been accepted",
      );
      const lines = accepted.isNew
        ? [
            `${accepted.address} is the book's backup storage now, and gets a full copy. quorumbook status shows its age`,
          ]
        : accepted.givenUp.map((address) => `${address} gets no note of the move. Never restore from there`);
      shell
        .of(command)
        .output.answer(
          accepted,
          lines.join("\n") || "this node's backup storage is not missing, so nothing was changed",
        );
    });
}

interface Lift {
  readonly book: string;
  readonly offSite?: readonly OffSiteKey[];
  readonly replace?: true;
  readonly watchMs?: number;
}

/** Gives the address back to an ended book. @returns the books that this has ended */
export async function giveBack(
  place: Place,
  open: Opener,
  { book, offSite = [], replace, watchMs }: Lift,
  progress: (line: string) => void,
): Promise<string[]> {
  const notes = new BookNotes(place, book);
  const keyFile = await receiptKeyFileOf(new BookCopy(place, book), open);
  if (keyFile === undefined)
    throw new CommandError(`this address has no book ${book}. See: quorumbook books`);
  const key = receiptKeyOf(keyFile);
  // The key that signed the mark may have been replaced since.
  if ((await notes.mark()) === undefined) throw new CommandError(`book ${book} is not fenced`);
  const rivals = await rivalsIn(place, [key, ...(await keysOfSuccessors(notes, open))], {
    except: book,
    line: await lineOf(place, open, keyFile),
    publicKeys: offSite.map(({ publicKey }) => publicKey),
  });
  const living = replace ? undefined : await watch(rivals, progress, watchMs);
  if (living !== undefined)
    throw new CommandError(
      `book ${living.notes.id} is still running. Nothing was changed. To fence it, add --replace`,
    );
  for (const rival of rivals)
    await endBook(rival, { ...(await newMark(rival.notes, Date.now(), offSite)), successor: book });
  const ended = rivals.map((rival) => rival.notes.id);
  await liftMark({ notes, key }, { at: Date.now(), replaced: ended, hasGap: true }, offSite);
  return ended;
}

/** A restored cluster has another key, unless its nodes were given the old one. */
async function keysOfSuccessors({ place, id }: BookNotes, open: Opener): Promise<KeyObject[]> {
  const line = new Set([id]);
  const keys: KeyObject[] = [];
  for (const book of line) {
    const successor = (await new BookNotes(place, book).mark())?.successor;
    const keyFile = successor && (await receiptKeyFileOf(new BookCopy(place, successor), open));
    if (successor !== undefined) line.add(successor);
    if (keyFile) keys.push(receiptKeyOf(keyFile));
  }
  return keys;
}
