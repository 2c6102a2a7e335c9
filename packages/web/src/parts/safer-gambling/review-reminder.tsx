import { limits } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import { router } from "../../page/routing.ts";
import { care } from "../../strings/care.ts";
import { confirmChoice, follow } from "./confirm-choice.ts";

/** Stays on every page until the customer says, on their account page, that they have looked. */
export function ReviewReminder() {
  const net = limits.value?.netDeposits;
  return (
    <p class="note warn" data-testid="review">
      <span>
        {net && care.net(formatMoney(net.amount), formatTime(net.since))} {care.review}{" "}
        {router.route.value.page === "account" ? (
          <button type="button" class="button" onClick={() => void follow(confirmChoice("review"))}>
            {care.reviewed}
          </button>
        ) : (
          <a href="/account">{care.open}</a>
        )}
      </span>
    </p>
  );
}
