import type { Bet } from "@quorumbook/client";
import { commands, notices } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { strings } from "../../strings/staff.ts";
import { ActionButton } from "../staff/action-dialog.tsx";
import { ANY_REASON } from "../staff/summary.tsx";

const words = strings.customers;

interface VoidSaleProps {
  readonly of: "bets" | "multiples";
  readonly sold: Pick<Bet, "id" | "status" | "payout" | "cashOuts">;
  readonly onDone: () => void;
}

/** Takes the prices of all cash-outs of a bet or multiple back, so that it stands again. */
export function VoidSaleButton({ of, sold: { id, status, payout, cashOuts }, onDone }: VoidSaleProps) {
  if (status !== "cashedOut" && cashOuts === undefined) return null;
  const price = formatMoney(cashOuts?.reduce((sum, part) => sum + part.price, 0) ?? payout ?? 0);
  return (
    <ActionButton<unknown>
      title={words.voidSale}
      route={`POST /api/admin/${of}/:id/void-sale`}
      draft={() => ({ id, body: { reason: ANY_REASON } })}
      action={strings.admin.void}
      hint={words.voidSaleHint(price)}
      isDangerous
      isPublic
      send={({ reason, shown, force }) =>
        commands.call(`POST /api/admin/${of}/:id/void-sale`, {
          params: { id },
          body: { reason, ...shown, ...(force && { force }) },
        })
      }
      onDone={() => {
        notices.show("good", words.saleVoided(price));
        onDone();
      }}
    />
  );
}
