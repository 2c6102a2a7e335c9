// A printed command must act on the book that the message is about. These rules say how each command names its book.
import { shellWord, withVariables } from "@quorumbook/raft-store/platform";
import { COMMAND_GROUPS } from "./command-groups.ts";
import type { BookCommand, Mention } from "./typed-command.ts";

/** What a command must name to reach a book. Whatever it would find by itself is undefined. */
export interface BookNames {
  readonly folder?: string | undefined;
  /** The port on which the book starts. */
  readonly port?: number | undefined;
  /** The address at which it runs. */
  readonly url?: string | undefined;
  readonly isRoom?: boolean;
  /** The folder, for the commands that look for a room's by default. */
  readonly roomFolder?: string | undefined;
  /** On a machine of a cluster, advice may be meant for another machine. */
  readonly isMember?: boolean;
}

/** These have a book of their own, or get their files as arguments. */
const WITHOUT_BOOK =
  /^(?:demo|drill|help|backup-key|verify|books|carry-over|log|replay|replay-bug|game-node|auth-server|entry-point)(?: |$)|^\W|--help|--data\b|COMMAND|\[/;
/** The option `--data` of other commands names one node's folder. */
const TAKES_DATA = /^(?:cluster(?! shrink)|logs|restore(?!.* --accounts))(?: |$)/;
const STARTS = /^(?:start|service|init|join|recover|restore)(?: |$)/;
const NEEDS_NO_ADDRESS: ReadonlySet<string> = new Set([
  ..."cluster logs settings join-token rotate-secrets".split(" "),
  ...(COMMAND_GROUPS.get("Manage accounts and keys, where auth-server runs") ?? []),
]);
const ELSEWHERE = /\bthere\b|\b(?:a|another|each|its|new|other|that) (?:machine|member|server)/i;

/** The one rule for every printed command: `--data` where that means the book's folder, and otherwise variables. */
export function bookCommand(book: BookNames, { words, rest = "", sentence = "" }: Mention): BookCommand {
  const [whole, [name = ""]] = [words + rest, words.split(" ")];
  const isForRoom = name === "host-link" || whole.includes("--room");
  const isElsewhere = book.isMember === true && ELSEWHERE.test(sentence);
  if (WITHOUT_BOOK.test(whole) || isElsewhere || (isForRoom && book.isRoom !== true))
    return { variables: "", words };
  if (name === "start" && book.isRoom === true && !isForRoom)
    return bookCommand(book, { words: words.replace("start", "start --room"), rest });
  const folder = isForRoom ? book.roomFolder : book.folder;
  const takesData = name === "host-link" || TAKES_DATA.test(whole);
  const starts = STARTS.test(words);
  const isOnline = !starts && !takesData && !NEEDS_NO_ADDRESS.has(name);
  const variables = {
    ...(book.port !== undefined && starts && { PORT: String(book.port) }),
    ...(folder !== undefined && !takesData && { QUORUMBOOK_DATA: folder }),
    ...(book.url !== undefined && isOnline && { QUORUMBOOK_URL: book.url }),
  };
  return {
    variables: withVariables(variables, ""),
    words: folder !== undefined && takesData ? `${words} --data ${shellWord(folder)}` : words,
  };
}
