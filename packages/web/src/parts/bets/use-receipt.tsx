import { useState } from "preact/hooks";
import { canVerify, commands, houseKey } from "../../client.ts";
import type { BetRecord } from "../../stores/bets.ts";
import { Receipts } from "../../stores/receipts.ts";
import { problemText, strings } from "../../strings.ts";
import { download } from "../controls/download.ts";

const receipts = new Receipts(commands, houseKey, canVerify);

/** Saves a bet with its receipt, or checks the receipt here in the browser. @param names go into the file */
export function useReceipt(
  bet: BetRecord,
  names: { question: string | undefined; label: string | undefined },
) {
  const words = strings.bets;
  const [verdict, setVerdict] = useState("");
  const verify = async (): Promise<void> => {
    setVerdict(words.verifying);
    const found = await receipts.verify(bet);
    if (found.type === "proven") setVerdict(words.proven);
    else setVerdict(found.type === "problem" ? problemText(found.problem) : words.unproven[found.type]);
  };
  const save = async (): Promise<void> => {
    const answer = await receipts.fetch(bet.id);
    if (!answer.ok) return setVerdict(problemText(answer.problem));
    const { id, gameId, outcome, stake, odds, potentialPayout, placedAt, index } = bet;
    const agreed = { id, gameId, ...names, outcome, stake, odds, potentialPayout, placedAt, index };
    download(
      `bet-${id}.json`,
      "application/json",
      `${JSON.stringify({ bet: agreed, ...answer.value }, null, 2)}\n`,
    );
  };
  return {
    links: (
      <span class="receipt-links">
        <button type="button" class="link" onClick={() => void save()}>
          {words.receipt} {bet.id}
        </button>
        <button type="button" class="link" onClick={() => void verify()}>
          {words.verify}
        </button>
      </span>
    ),
    verdict: (
      <p class="hint verdict" role="status">
        {verdict}
      </p>
    ),
  };
}
