// Support saves and verifies the same receipt as the customer.
import "../../styles/bets.css";
import type { BetListing, Multiple } from "@quorumbook/client";
import { canVerify, commands, houseKey } from "../../page/client.ts";
import { Receipts } from "../../stores/receipts.ts";
import { useBetReceipt, useMultipleReceipt } from "../bets/use-receipt.tsx";

const receiptsOf = (kind: "bets" | "multiples") =>
  new Receipts(
    {
      receipt: (id) => commands.call(`GET /api/admin/${kind}/:id/receipt`, { params: { id }, query: {} }),
      receiptKey: () => commands.receiptKey(),
    },
    houseKey,
    canVerify,
  );
const [ofBets, ofMultiples] = [receiptsOf("bets"), receiptsOf("multiples")];

export function BetReceipt({ bet }: { bet: BetListing }) {
  const { links, verdict } = useBetReceipt(bet, { question: bet.question, label: bet.label }, ofBets);
  return (
    <div>
      {links}
      {verdict}
    </div>
  );
}

export function MultipleReceipt({ multiple }: { multiple: Multiple }) {
  const { links, verdict } = useMultipleReceipt(multiple, ofMultiples);
  return (
    <div>
      {links}
      {verdict}
    </div>
  );
}
