// A refusal that comes from a game's state names the call that would work: in words, and as a code for programs.
import type { GameStatus } from "@quorumbook/betting-core";
import type { Refusal } from "../contract/problem-codes.ts";

const ADVICE = {
  close: "Close it first: POST {game}/close.",
  closeAndSettle:
    "It has no result to correct. Close it with POST {game}/close, and then send POST {game}/settle.",
  settle: "It has no result to correct. Settle it: POST {game}/settle.",
  resettle: "To correct its result, send POST {game}/resettle with a reason.",
  undoVoid: 'To give it a result after all, send POST {game}/resettle with a reason and "voided": true.',
  push: 'To return all stakes, send POST {game}/resettle with a reason and "push": true.',
  void: "To return all stakes, send POST {game}/void.",
  previewSettle: "It has no result to correct. POST {game}/settle/preview shows what a first one would pay.",
  previewResettle: "POST {game}/resettle/preview shows what another result would pay.",
  reschedule: "To open it again, give it new times: POST {game}/reschedule.",
  openAnother: "To take bets again, open a new game: POST /api/games.",
  resumeFixture: "Its fixture keeps it so. Resume that: POST /api/fixtures/{id}/resume.",
  moveFixture: "Its fixture keeps it so. Give that a new start: POST /api/fixtures.",
  reveal: "Close it, and then send each seed to POST {game}/reveal.",
  readDraw: "GET {game}/draw shows its draw.",
} as const;

type NextCall = keyof typeof ADVICE;
type ByStatus = Partial<Record<GameStatus, NextCall>>;

/** This holds for every action that has no advice of its own. */
const USUAL: ByStatus = { closed: "reschedule", settled: "resettle", voided: "openAnother" };

/** By the rest of the path after the game's id. */
const BY_ACTION: Readonly<Record<string, ByStatus>> = {
  settle: { open: "close", suspended: "close", voided: "undoVoid" },
  "settle/preview": { settled: "previewResettle", voided: "previewResettle" },
  resettle: { open: "closeAndSettle", suspended: "closeAndSettle", closed: "settle", voided: "undoVoid" },
  "resettle/preview": { open: "previewSettle", suspended: "previewSettle", closed: "previewSettle" },
  reveal: { open: "close", suspended: "close", settled: "readDraw" },
  void: { settled: "push" },
  resume: { suspended: "resumeFixture" },
  reschedule: { closed: "moveFixture" },
  "void-bets": { closed: "void" },
};

export function withNextCall(refusal: Refusal, { url = "" }: { readonly url?: string }): Refusal {
  const [, id, action] = /^\/api\/games\/(\d+)\/([\w/-]+)/.exec(url) ?? [];
  const nextCall = action === undefined ? undefined : nextCallOf(refusal, action);
  if (nextCall === undefined) return refusal;
  const advice = ADVICE[nextCall].replaceAll("{game}", `/api/games/${id}`);
  const facts = { ...refusal.facts, gameId: Number(id), nextCall, advice };
  return { ...refusal, detail: `${refusal.detail} ${advice}`, facts };
}

function nextCallOf({ code, facts }: Refusal, action: string): NextCall | undefined {
  if (code === "already_settled") return "resettle";
  if (code === "drawn_game") return "reveal";
  const status = facts?.["gameStatus"] as GameStatus | undefined;
  if (code !== "wrong_status" || status === undefined) return undefined;
  return BY_ACTION[action]?.[status] ?? USUAL[status];
}
