// The results that a restore to a time leaves out, which a person must know. The commands are only read, not
// applied, because one of them may be the reason for the restore. So the list can have one that the old book refused.
import {
  type Book,
  CodecError,
  type Command,
  decodeLogged,
  type Dropped,
  unixMillis,
} from "@quorumbook/betting-core";
import type { CommittedEntry } from "@quorumbook/node-server/operations";

const SUBJECT_MAX = 100;
const DETAIL_MAX = 200;

/** It keeps the last one for each subject. @param book the restored one */
export async function droppedFrom(
  book: Book,
  later: AsyncIterable<CommittedEntry>,
  onCommand?: (command: Command, index: number, at: number) => void,
): Promise<Dropped[]> {
  const last = new Map<string, Dropped>();
  for await (const { at, index, command: bytes } of later) {
    const command = bytes && commandIn(bytes);
    if (command === undefined) continue;
    onCommand?.(command, index, at);
    for (const found of foundIn(book, command))
      last.set(`${command.type} ${found.subject}`, asDropped({ ...found, at: unixMillis(at) }));
  }
  return [...last.values()].toSorted((one, other) => one.at - other.at);
}

/** Only the fields and lengths that the book takes. */
export function asDropped({ kind, at, subject, detail }: Dropped): Dropped {
  return { kind, at, subject: subject.slice(0, SUBJECT_MAX), detail: detail.slice(0, DETAIL_MAX) };
}

function commandIn(bytes: Uint8Array): Command | undefined {
  try {
    const command = decodeLogged(bytes);
    return command.type === "placeBet" ? undefined : command;
  } catch (error) {
    if (error instanceof CodecError) return undefined;
    throw error;
  }
}

function foundIn(book: Book, command: Command): Omit<Dropped, "at">[] {
  if (command.type === "recordFacts") {
    const { fixtureId, facts } = command;
    const subject = book.fixture(fixtureId)?.ref ?? `fixture ${fixtureId}`;
    const result =
      (facts.score ?? facts.halfTime)?.join("-") ?? facts.order?.map((tied) => tied.join("=")).join(",");
    return [{ kind: "result", subject, detail: `${facts.state} ${result ?? ""}`.trim() }];
  }
  if (command.type === "voidGame")
    return [{ kind: "result", subject: `game ${command.gameId}`, detail: "void" }];
  if (command.type !== "settleGame" && command.type !== "resettleGame") return [];
  const verdict = Object.entries(command).filter(([name]) => /^(winners?|push|grades|voided)$/.test(name));
  return [
    {
      kind: "result",
      subject: `game ${command.gameId}`,
      detail: verdict.map((pair) => pair.join(" ")).join(", "),
    },
  ];
}
