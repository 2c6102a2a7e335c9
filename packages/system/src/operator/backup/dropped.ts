// What a restore to a time leaves out, and a person must know: exclusions, limits and results. The commands are only read, not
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
import { decimalText } from "@quorumbook/server-kit";

const SUBJECT_MAX = 100;
const DETAIL_MAX = 200;
const ORDER: readonly Dropped["kind"][] = ["exclusion", "limits", "result"];

interface Found extends Omit<Dropped, "at"> {
  /** It tells apart what one subject can have several of. */
  readonly which?: string;
  /** The end of a break. A later request cannot shorten it. */
  readonly until?: number;
}

/** Of each kind, it keeps the last one for each subject, and of breaks the longest. @param book the restored one */
export async function droppedFrom(
  book: Book,
  later: AsyncIterable<CommittedEntry>,
  onCommand?: (command: Command, index: number, at: number) => void,
): Promise<Dropped[]> {
  const last = new Map<string, Dropped>();
  const ends = new Map<string, number>();
  for await (const { at, index, command: bytes } of later) {
    const command = bytes && commandIn(bytes);
    if (command) onCommand?.(command, index, at);
    for (const { kind, subject, detail, which = "", until = 0 } of command
      ? foundIn(book, command, at)
      : []) {
      const key = `${command?.type} ${kind} ${subject} ${which}`;
      if (until < (ends.get(key) ?? 0)) continue;
      ends.set(key, until);
      const cut = { subject: subject.slice(0, SUBJECT_MAX), detail: detail.slice(0, DETAIL_MAX) };
      last.set(key, { kind, at: unixMillis(at), ...cut });
    }
  }
  return [...last.values()].toSorted(
    (one, other) => ORDER.indexOf(one.kind) - ORDER.indexOf(other.kind) || one.at - other.at,
  );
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

function foundIn(book: Book, command: Command, at: number): Found[] {
  if (command.type === "setLimits") {
    const { excludedUntil = 0, ...limits } = command.limits;
    const subject = `id:${command.actor}`;
    const isNew = excludedUntil > Math.max(at, book.limits(command.actor).excludedUntil ?? 0);
    const amounts = Object.entries(limits).flatMap(([kind, windows]) =>
      Object.entries(windows).map(([window, units]) => `${kind} ${moneyIn(book, units)} a ${window}`),
    );
    return [
      ...(isNew
        ? [
            {
              kind: "exclusion",
              subject,
              detail: `until ${new Date(excludedUntil).toISOString()}`,
              until: excludedUntil,
            } as const,
          ]
        : []),
      ...(amounts.length > 0 ? [{ kind: "limits", subject, detail: amounts.join(", ") } as const] : []),
    ];
  }
  if (command.type === "setBreak") {
    const detail = `until ${new Date(command.until).toISOString()}, set by ${command.by}`;
    return [
      { kind: "exclusion", subject: `id:${command.userId}`, detail, which: command.by, until: command.until },
    ];
  }
  if (command.type === "linkAccounts" && command.by === "staff") {
    const detail = `belongs to the person of id:${command.otherId}`;
    return [{ kind: "limits", subject: `id:${command.userId}`, detail, which: command.otherId }];
  }
  if (command.type === "setTerms" && command.stakeMax !== undefined)
    return [
      {
        kind: "limits",
        subject: `id:${command.userId}`,
        detail: `stakes up to ${moneyIn(book, command.stakeMax)}`,
      },
    ];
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

function moneyIn(book: Book, units: number): string {
  return decimalText(units, book.rules().currency.exponent);
}
