// A refusal that comes from a game's state names the call that would work.
import type { GameStatus } from "@quorumbook/betting-core";
import type { Refusal } from "../contract/problem-codes.ts";

type Advice = Partial<Record<GameStatus, string>>;

const CLOSE_FIRST = "Close it first: POST {game}/close.";
const CLOSE_AND_SETTLE =
  "It has no result to correct. Close it with POST {game}/close, and then send POST {game}/settle.";
const CORRECT = "To correct its result, send POST {game}/resettle with a reason.";
const UNDO_VOID =
  'To give it a result after all, send POST {game}/resettle with a reason and "voided": true.';
const PREVIEW_RESULT =
  "It has no result to correct. POST {game}/settle/preview shows what a first one would pay.";
const PREVIEW_CORRECTION = "POST {game}/resettle/preview shows what another result would pay.";

/** This holds for every action that has no advice of its own. */
const USUAL: Advice = {
  closed: "To open it again, give it new times: POST {game}/reschedule.",
  settled: CORRECT,
  voided: "To take bets again, open a new game: POST /api/games.",
};

/** By the rest of the path after the game's id. */
const BY_ACTION: Readonly<Record<string, Advice>> = {
  settle: { open: CLOSE_FIRST, suspended: CLOSE_FIRST, voided: UNDO_VOID },
  "settle/preview": { settled: PREVIEW_CORRECTION, voided: PREVIEW_CORRECTION },
  resettle: {
    open: CLOSE_AND_SETTLE,
    suspended: CLOSE_AND_SETTLE,
    closed: "It has no result to correct. Settle it: POST {game}/settle.",
    voided: UNDO_VOID,
  },
  "resettle/preview": { open: PREVIEW_RESULT, suspended: PREVIEW_RESULT, closed: PREVIEW_RESULT },
  reveal: { open: CLOSE_FIRST, suspended: CLOSE_FIRST, settled: "GET {game}/draw shows its draw." },
  void: { settled: 'To return all stakes, send POST {game}/resettle with a reason and "push": true.' },
  resume: { suspended: "Its fixture keeps it so. Resume that: POST /api/fixtures/{id}/resume." },
  reschedule: { closed: "Its fixture keeps it so. Give that a new start: POST /api/fixtures." },
  "void-bets": { closed: "To return all stakes, send POST {game}/void." },
};

export function withNextCall(refusal: Refusal, { url = "" }: { readonly url?: string }): Refusal {
  const [, game, action] = /^(\/api\/games\/\d+)\/([\w/-]+)/.exec(url) ?? [];
  const advice = action && adviceFor(refusal, action);
  return advice ? { ...refusal, detail: `${refusal.detail} ${advice.replaceAll("{game}", game!)}` } : refusal;
}

function adviceFor({ code, facts }: Refusal, action: string): string | undefined {
  if (code === "already_settled") return CORRECT;
  if (code === "drawn_game") return "Close it, and then send each seed to POST {game}/reveal.";
  const status = facts?.["gameStatus"] as GameStatus | undefined;
  if (code !== "wrong_status" || status === undefined) return undefined;
  return BY_ACTION[action]?.[status] ?? USUAL[status];
}
