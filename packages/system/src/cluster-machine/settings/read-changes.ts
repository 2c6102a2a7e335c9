// The words of `quorumbook settings set`, `unset` and `release`. No refusal repeats a word that may be a secret.
import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import { KNOWN_SETTINGS, unknownSettings } from "@quorumbook/server-kit";
import { envLine } from "../../config/env-file.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import type { Changes } from "./held-settings.ts";
import { CLUSTER_SECRETS, HOLDABLE, OF_A_NEW_BOOK } from "./holdable.ts";

export interface Terminal {
  readonly input: NodeJS.ReadableStream & { readonly isTTY?: boolean };
  readonly write: (text: string) => unknown;
}

const VALUE_LENGTH_MAX = 4_096;

/** @throws CommandError (exit 2) */
export async function readChanges(
  verb: "set" | "unset" | "release",
  words: readonly string[],
  terminal: Terminal,
): Promise<Changes> {
  if (words.length === 0) refuse(`${verb} needs the name of a setting`);
  const typed = new Map<string, string | undefined>();
  for (const [at, word] of words.entries()) {
    const [first = "", ...rest] = word.split("=");
    const name = holdableName(first, at + 1);
    if (typed.has(name)) refuse(`${name} is named twice`);
    if (rest.length > 0 && verb !== "set") refuse(`${verb} takes ${name} without a value`);
    typed.set(name, rest.length > 0 ? rest.join("=") : undefined);
  }
  const names = [...typed.keys()];
  if (verb !== "set")
    return Object.fromEntries(names.map((name) => [name, verb === "unset" ? "" : undefined]));
  const asked = await ask(
    names.filter((name) => typed.get(name) === undefined),
    terminal,
  );
  return Object.fromEntries(names.map((name) => [name, checked(name, typed.get(name) ?? asked.get(name))]));
}

function holdableName(typed: string, place: number): string {
  const short = typed
    .toUpperCase()
    .replaceAll("-", "_")
    .replace(/^QUORUMBOOK_/, "");
  const known = [...HOLDABLE, ...KNOWN_SETTINGS, "AWS_SHARED_CREDENTIALS_FILE"];
  const name = [short, `QUORUMBOOK_${short}`].find((one) => known.includes(one));
  if (name === undefined) {
    const meant = unknownSettings({ [`QUORUMBOOK_${short}`]: "1" })[0]?.meant;
    refuse(
      `word ${place} does not name a setting. ${meant === undefined ? "Write NAME=value, with a name from docs/reference/settings.md" : `Did you mean ${meant}?`}`,
    );
  }
  if (CLUSTER_SECRETS.includes(name))
    refuse(`the cluster makes ${name} itself. To replace it, run: quorumbook rotate-secrets`);
  if (OF_A_NEW_BOOK.includes(name)) refuse(`${name} applies only to a new book`);
  if (!HOLDABLE.includes(name))
    refuse(`${name} belongs to one machine. Change it in that machine's quorumbook.env`);
  return name;
}

/** Reads one line for each name. A terminal does not show what is typed. */
async function ask(
  names: readonly string[],
  { input, write }: Terminal,
): Promise<Map<string, string | undefined>> {
  const values = new Map<string, string | undefined>();
  if (names.length === 0) return values;
  const terminal = input.isTTY === true;
  const reader = createInterface({
    input,
    terminal,
    crlfDelay: Number.POSITIVE_INFINITY,
    output: new Writable({ write: (_chunk, _encoding, done) => done() }),
  });
  const lines = reader[Symbol.asyncIterator]();
  for (const name of names) {
    if (terminal) write(`${name} (not shown): `);
    values.set(name, (await lines.next()).value);
    if (terminal) write("\n");
  }
  reader.close();
  return values;
}

function checked(name: string, typed = ""): string {
  const value = typed.trim();
  if (value === "") refuse(`${name} has no value. To switch it off everywhere, use unset`);
  if (value.length > VALUE_LENGTH_MAX || /\p{Cc}/u.test(value))
    refuse(`${name} must be one line of at most ${VALUE_LENGTH_MAX} characters`);
  // A machine that joins later must be able to write it into its file.
  envLine(name, value);
  return value;
}

function refuse(message: string): never {
  throw new CommandError(message, exitCodes.usage);
}
