// Verifies receipts in the browser, without trusting the house.
import {
  type BetStatement,
  type MultipleStatement,
  type NamedPick,
  ODDS_SCALE,
  type Receipt,
  verifyHandovers,
  verifyReceipt,
} from "@quorumbook/betting-core";
import type { Answer, Bet, Multiple, Problem, ReceiptKey } from "@quorumbook/client";
import type { HouseKey } from "./house-key.ts";

/** What the receipt of a bet has shown. */
export type BetVerdict =
  /** A newer receipt has `picks`. `isRenamed` says that the page shows other names for them now. */
  | {
      readonly type: "proven";
      readonly entries: number;
      readonly picks?: readonly NamedPick[];
      readonly isRenamed?: boolean;
    }
  /** The receipt is valid, but differs from the bet that the page shows. */
  | { readonly type: "differs" }
  /** Hashes or signature do not fit. */
  | { readonly type: "unproven" }
  /** Signed with another key than before. */
  | { readonly type: "other-key" }
  /** The browser checks signatures on secure addresses alone. */
  | { readonly type: "insecure" }
  | { readonly type: "problem"; readonly problem: Problem };

export interface ReceiptSource {
  receipt(id: number): Promise<Answer<Receipt>>;
  receiptKey(): Promise<Answer<ReceiptKey>>;
}

export interface ShownNames {
  readonly question: string | undefined;
  readonly label: string | undefined;
}

export interface KeptReceipt {
  readonly receipt: Receipt;
  readonly verifierKey: string;
}

export class Receipts {
  readonly #source: ReceiptSource;
  readonly #houseKey: HouseKey;
  readonly #canVerify: boolean;

  /** @param canVerify whether this browser has WebCrypto here */
  constructor(source: ReceiptSource, houseKey: HouseKey, canVerify: boolean) {
    this.#source = source;
    this.#houseKey = houseKey;
    this.#canVerify = canVerify;
  }

  /** The receipt with the key that it is to be checked with: all that is needed to check it anywhere. */
  async fetch(id: number): Promise<Answer<KeptReceipt>> {
    const [key, receipt] = await Promise.all([this.#source.receiptKey(), this.#source.receipt(id)]);
    if (!key.ok) return key;
    if (!receipt.ok) return receipt;
    await this.#houseKey.follow(
      key.value.key,
      async (kept) => this.#canVerify && (await verifyHandovers(kept, key.value)),
    );
    return { ...receipt, value: { receipt: receipt.value, verifierKey: key.value.key } };
  }

  /** @param shown the names that the page shows for each pick, as far as it knows them */
  async verify(bet: Bet | Multiple, shown: readonly ShownNames[] = []): Promise<BetVerdict> {
    if (!this.#canVerify) return { type: "insecure" };
    const answer = await this.fetch(bet.id);
    if (!answer.ok) return { type: "problem", problem: answer.problem };
    const { receipt, verifierKey } = answer.value;
    if (!this.#houseKey.keep(verifierKey)) return { type: "other-key" };
    const verdict = await verifyReceipt<"bet" | "multiple">(receipt, verifierKey);
    if (!verdict.valid) return { type: "unproven" };
    const isSame =
      "bet" in verdict
        ? !("legs" in bet) && provesBet(verdict.bet, bet)
        : "legs" in bet && provesMultiple(verdict.multiple, bet);
    if (!isSame) return { type: "differs" };
    const { picks, checkpoint } = verdict;
    const named = picks && { picks, isRenamed: picks.some((pick, at) => isOther(pick, shown[at])) };
    return { type: "proven", entries: checkpoint.size, ...named };
  }
}

function isOther({ question, label }: NamedPick, shown: ShownNames | undefined): boolean {
  return (shown?.question ?? question) !== question || (shown?.label ?? label) !== label;
}

function provesBet({ betId, gameId, outcome, stake, odds, payout, index }: BetStatement, bet: Bet): boolean {
  const shown = [
    bet.id,
    bet.gameId,
    bet.outcome,
    bet.stake,
    Math.round(bet.odds * ODDS_SCALE),
    bet.potentialPayout,
    bet.index,
  ];
  return [betId, gameId, outcome, stake, odds, payout, index].join() === shown.join();
}

function provesMultiple(proven: MultipleStatement, shown: Multiple): boolean {
  const termsOf = (
    { id, stake, folds, potentialPayout, index, legs }: MultipleStatement | Multiple,
    scale: number,
  ) =>
    JSON.stringify([
      [id, stake, folds, potentialPayout, index],
      legs.map(({ picks, odds, place }) => [
        picks.map(({ gameId, outcome }) => [gameId, outcome]),
        [Math.round(odds * scale), place?.gameId, Math.round((place?.odds ?? 0) * scale)],
      ]),
    ]);
  return termsOf(proven, 1) === termsOf(shown, ODDS_SCALE);
}
