import type { Multiple } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { canVerify, commands, houseKey } from "../../page/client.ts";
import type { BetRecord } from "../../stores/bets.ts";
import { type BetVerdict, Receipts, type ShownNames } from "../../stores/receipts.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { download } from "../controls/download.ts";

const ofBets = new Receipts(commands, houseKey, canVerify);
const ofMultiples = new Receipts(
  { receipt: (id) => commands.multipleReceipt(id), receiptKey: () => commands.receiptKey() },
  houseKey,
  canVerify,
);

/** @param names go into the file */
export function useBetReceipt(bet: BetRecord, names: ShownNames, receipts = ofBets) {
  const { id, gameId, outcome, stake, odds, potentialPayout, placedAt, index } = bet;
  return useReceipt(receipts, bet, [names], "bet", {
    id,
    gameId,
    ...names,
    outcome,
    stake,
    odds,
    potentialPayout,
    placedAt,
    index,
  });
}

export function useMultipleReceipt(multiple: Multiple, receipts = ofMultiples) {
  const { id, stake, folds, legs, potentialPayout, placedAt, index } = multiple;
  return useReceipt(
    receipts,
    multiple,
    legs.flatMap(({ picks }) => picks),
    "multiple",
    {
      id,
      stake,
      folds,
      legs,
      potentialPayout,
      placedAt,
      index,
    },
  );
}

/** Saves what was agreed with its receipt, or checks the receipt here in the browser. */
function useReceipt(
  receipts: Receipts,
  bet: BetRecord | Multiple,
  shown: readonly ShownNames[],
  kind: "bet" | "multiple",
  agreed: object,
) {
  const words = strings.bets;
  const [verdict, setVerdict] = useState("");
  const verify = async (): Promise<void> => {
    setVerdict(words.verifying);
    const found = await receipts.verify(bet, shown);
    if (found.type === "proven") setVerdict(provenText(found));
    else setVerdict(found.type === "problem" ? problemText(found.problem) : words.unproven[found.type]);
  };
  const save = async (): Promise<void> => {
    const answer = await receipts.fetch(bet.id);
    if (!answer.ok) return setVerdict(problemText(answer.problem));
    download(
      `${kind}-${bet.id}.json`,
      "application/json",
      `${JSON.stringify({ [kind]: agreed, ...answer.value }, null, 2)}\n`,
    );
  };
  const links = (
    <span class="receipt-links">
      <button type="button" class="link" onClick={() => void save()}>
        {words.receipt} {kind === "multiple" ? `M${bet.id}` : bet.id}
      </button>
      <button type="button" class="link" onClick={() => void verify()}>
        {words.verify}
      </button>
    </span>
  );
  return {
    links,
    /** Few customers need the links, so their pages show one word. */
    folded: (
      <details class="receipt">
        <summary>{words.receipt}</summary>
        {links}
      </details>
    ),
    verdict: (
      <p class="hint verdict" role="status">
        {verdict}
      </p>
    ),
  };
}

function provenText({ picks, isRenamed }: Extract<BetVerdict, { type: "proven" }>): string {
  const words = strings.bets;
  if (picks === undefined) return words.proven;
  const named = picks.map(({ question, label }) => `${label} (${question})`).join("; ");
  return `${words.proven} ${words.provenPicks(named)}${isRenamed === true ? ` ${words.renamed}` : ""}`;
}
