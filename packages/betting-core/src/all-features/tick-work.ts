// What the book does by itself: at a tick, and after each entry. The order of both lists is a rule of the book.

import { FINISH_LEVELLING, LEVEL_BALANCES } from "../features/club/hooks.ts";
import { HASH_BEFORE_CLOSING, VOID_UNREVEALED_DRAWS } from "../features/draws/hooks.ts";
import { SUSPEND_SILENT_FEEDS } from "../features/feeds/suspend-silent.ts";
import { REFUSED_GUESSES, THIN_GUESSES } from "../features/fixtures/guess-sweeps.ts";
import { OUTDATE_FIXTURES, SUSPEND_OLD_PRICES } from "../features/fixtures/hooks.ts";
import { AFTER_THE_RAISE } from "../features/fixtures/raise-sweep.ts";
import { NOTE_PRICERS } from "../features/pricers/note-pricer.ts";
import { LAPSE_POSTPONED, VOID_LACKING } from "../features/matches/hooks.ts";
import { VISIT_MULTIPLES } from "../features/multiples/hooks.ts";
import { EXPIRE_DEPOSITS } from "../features/payments/close-payment.ts";
import { AFTER_A_RESTORE } from "../features/restores/restore-sweep.ts";
import { MERGE_OLD_RESULTS } from "../features/results/hooks.ts";
import { FIRST_PAID_IN } from "../features/reviews/begin-counting.ts";
import { MULTIPLES_AT_RISK, SINGLES_AT_RISK } from "../features/risk/risk-sweeps.ts";
import { sweeping } from "../features/sweeps/sweep.ts";
import { ENTER_OLD_NAMES } from "../features/teams/enter-names.ts";
import { CLOSE_GAMES, DROP_OLD_KEYS, FINISH_SETTLEMENTS, type TickWork } from "../kernel/apply/expire.ts";
import { type FollowUp, WRITE_SETTLED_ROWS } from "../kernel/apply/follow-ups.ts";
import type { BookState } from "./book-state.ts";
import type { Command } from "./commands.ts";
import { DECIDE_WAITING, KEEP_WAITING_KEYS } from "./waiting.ts";
import { BEGIN_PENDING_STOPS } from "../features/stopping/disputed-starts.ts";
import { AFTER_THE_EMERGENCY_STOP, SURE_WINS } from "../features/stopping/stop-sweeps.ts";

export const TICK_WORK: readonly TickWork<BookState>[] = [
  CLOSE_GAMES,
  OUTDATE_FIXTURES,
  SUSPEND_OLD_PRICES,
  SUSPEND_SILENT_FEEDS,
  BEGIN_PENDING_STOPS,
  sweeping([
    AFTER_THE_EMERGENCY_STOP,
    AFTER_A_RESTORE,
    REFUSED_GUESSES,
    THIN_GUESSES,
    AFTER_THE_RAISE,
    MULTIPLES_AT_RISK,
    SINGLES_AT_RISK,
    FIRST_PAID_IN,
    SURE_WINS,
  ]),
  DECIDE_WAITING,
  EXPIRE_DEPOSITS,
  ENTER_OLD_NAMES,
  VOID_UNREVEALED_DRAWS,
  LAPSE_POSTPONED,
  VOID_LACKING,
  VISIT_MULTIPLES,
  FINISH_SETTLEMENTS,
  FINISH_LEVELLING,
  MERGE_OLD_RESULTS,
  KEEP_WAITING_KEYS,
  DROP_OLD_KEYS,
];

export const FOLLOW_UPS: readonly FollowUp<BookState, Command>[] = [
  NOTE_PRICERS,
  HASH_BEFORE_CLOSING,
  WRITE_SETTLED_ROWS,
  LEVEL_BALANCES,
];
