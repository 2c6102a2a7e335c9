// A pick or a joker on its way to the book, and what its member saw there.
import type { Answer, Commands, MatchPick, RoundSheet } from "@quorumbook/client";
import type { Write } from "../writes/write.ts";

export type Change = { readonly pick: MatchPick } | { readonly joker: boolean; readonly roundId: string };
export type Tap = Change & { readonly fixtureId: number };

/** Taking the joker back does not replace its last move, which took it from another match. */
export function requestOf(tap: Tap) {
  const path = `/api/fixtures/${tap.fixtureId}`;
  return "pick" in tap
    ? { method: "POST", path: `${path}/pick`, body: tap.pick, subject: `pick ${tap.fixtureId}` }
    : {
        method: "POST",
        path: `${path}/joker`,
        body: { joker: tap.joker },
        subject: `${tap.joker} ${tap.roundId}`,
      };
}

export function tapOf({ path, body, subject }: Write): Tap {
  const fixtureId = Number(path.split("/")[3]);
  return path.endsWith("/pick")
    ? { fixtureId, pick: body as MatchPick }
    : { fixtureId, joker: subject.startsWith("true"), roundId: subject.replace(/^\w+ /, "") };
}

export function pickText(pick: MatchPick | null): string {
  return [pick?.winner, pick?.score, pick?.through].join();
}

/** The match that has a round's joker. */
export function jokerText({ matches }: Pick<RoundSheet, "matches">): string {
  return String(matches.find(({ joker }) => joker)?.fixture.id ?? "");
}

/** A late tap is needless if the book has it already, or has a newer one. */
export async function checkBasis(
  write: Write,
  commands: Pick<Commands, "call">,
): Promise<Answer<unknown> | null> {
  const tap = tapOf(write);
  const read = await commands.call("GET /api/round", { query: { match: tap.fixtureId } });
  if (!read.ok) return read;
  const { matches, moved, questions, largeQuestions = [] } = read.value;
  const all = [...matches, ...moved, ...questions, ...largeQuestions];
  const match = all.find(({ fixture }) => fixture.id === tap.fixtureId);
  if (!match) return null;
  if ("pick" in tap ? pickText(tap.pick) === pickText(match.pick) : tap.joker === match.joker) return read;
  if (write.basis?.includes("pick" in tap ? pickText(match.pick) : jokerText(read.value))) return null;
  return { ok: false, problem: { code: "pick_replaced", status: 409, detail: "", facts: {} } };
}
