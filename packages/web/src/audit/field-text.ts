// The fields of an audit entry or of a request, as text for people.
import type { Game } from "@quorumbook/client";
import { formatMoney } from "../text/money.ts";
import { formatTimeExact } from "../text/time.ts";

const MONEY =
  /^(amount|balance|house|paid|refunded|written|stake(Max|Min)?|margin(Max)?|fund|payout(Max)?|cost|takenBack|\w+ExceededBy|virtualStake|bookResult|openingBankroll|welcome\w*)$/;
const TIME = /^(\w+At|from|until|excludedUntil)$/;

/** Shows amounts as money, times in the reader's zone, and outcomes by their label. */
export function fieldText(name: string, value: unknown, game?: Pick<Game, "outcomes">): string {
  if (typeof value === "number" && isMoneyField(name)) return formatMoney(value);
  if (TIME.test(name) && (typeof value === "number" || typeof value === "string")) {
    const time = new Date(value);
    if (time.getTime() > 0) return formatTimeExact(time.toISOString());
  }
  if (Array.isArray(value) && name !== "order") {
    return value
      .map((one) => fieldText(name, one, game))
      .join(name === "score" || name === "halfTime" ? "–" : ", ");
  }
  if (typeof value === "object" && value !== null && !Array.isArray(value)) {
    // The windows of a limit hold amounts.
    const isLimit = /^(deposit|stake|loss)$/.test(name);
    if (isLimit && Object.keys(value).length === 0) return "no limit";
    return Object.entries(value)
      .map(([inner, one]) => `${inner} ${fieldText(isLimit ? "amount" : inner, one, game)}`)
      .join(", ");
  }
  return game?.outcomes.find(({ key }) => key === value)?.label ?? plainText(value);
}

export function isMoneyField(name: string): boolean {
  return MONEY.test(name);
}

export function plainText(value: unknown): string {
  if (value === undefined || value === null) return "";
  return typeof value === "string" ? value : JSON.stringify(value);
}
