// A write and its outcome in words.
import type { Problem } from "@quorumbook/client";
import { textInWords } from "@quorumbook/server-kit/text";
import { rules, writes } from "../../page/client.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { writeWords as words } from "../../strings/writes.ts";
import { formatMoney } from "../../text/money.ts";
import type { Write } from "../../writes/write.ts";

const PAYMENTS = /^\/api\/(deposits|withdrawals)$/;
const KINDS: readonly (readonly [path: RegExp, kind: keyof typeof words.kinds])[] = [
  [/^\/api\/(bets|multiples)$/, "bet"],
  [/\/cash-out$/, "cashOut"],
  [/^\/api\/deposits$/, "deposit"],
  [/^\/api\/withdrawals$/, "withdrawal"],
  [/^\/api\/payments\//, "payment"],
  [/\/(pick|joker)$/, "pick"],
  [/^\/api\/limits/, "limits"],
  [/\/(allowance|refill)$/, "topUp"],
  [/^\/api\/auth\/password$/, "password"],
  [/^\/api\/auth\/(?!users|room|site|invitations|competitions|news\/(chat|resume))/, "account"],
];

/** Such as `Withdrawal 40.00`, or `Add credit 25.00: user 7` from a dialog of the staff. */
export function titleOf({ method, path, name, body, isApproval }: Write): string {
  const kind = KINDS.find(([pattern]) => pattern.test(path))?.[1];
  const { amount, price, stake } = (body ?? {}) as Record<string, unknown>;
  const sum = amount ?? price ?? stake;
  const [, noun, id] = /\/([a-z]+?)(?:es)?s?\/(\d+)/.exec(path.replace("/games/", "/markets/")) ?? [];
  const target =
    id && (kind ? `#${id}` : `${noun?.replace(/^fixtur$/, "match").replace(/^multipl$/, "bet")} ${id}`);
  const isNamed = kind === "bet" || kind === "pick";
  const what =
    kind && (isNamed || !name || PAYMENTS.test(path)) ? words.kinds[kind] : (name ?? actionOf(method, path));
  const detail = isNamed ? name : target;
  return `${isApproval ? "Approval: " : ""}${what}${typeof sum === "number" ? ` ${formatMoney(sum)}` : ""}${detail ? `: ${detail}` : ""}`;
}

/** A press without a dialog is named by the last word of its route. The staff's screens are in English. */
function actionOf(method: string, path: string): string {
  const word =
    path
      .replace(/\?.*/, "")
      .replace(/\/facts$/, "/result")
      .split("/")
      .findLast((part) => /^[a-z-]+$/.test(part)) ?? "";
  const verb = { PUT: "change ", PATCH: "change ", DELETE: "remove from " }[method] ?? "";
  return (verb + word.replaceAll("-", " ")).replace(/^./, (first) => first.toUpperCase());
}

export function outcomeOf(write: Write, canResend: boolean): string {
  const { state, path, problem, wasFiled } = write;
  if (state === "waiting" || state === "filed") return words[state];
  if (state === "begun") return `${words.begun} ${canResend ? words.canResend : words.checkFirst}`;
  if (wasFiled && state === "done") return words.approved;
  if (wasFiled && problem?.code === "given_up") return words.declined;
  if (state === "done")
    return PAYMENTS.test(path) && rules.value?.payments === "cashier" ? words.requested : words.done;
  if (state === "refused") return `${words.refused} ${problem ? reasonOf(problem) : ""}`;
  if (state !== "unknown") return words.retrying;
  const advice = adviceOn(path) ?? (canResend ? words.canResend : words.checkFirst);
  return [words.unknown, writes.isFollowed(write) && words.checking, advice].filter(Boolean).join(" ");
}

/** A secret that was replaced cannot be looked up. */
export function adviceOn(path: string): string | undefined {
  if (path.endsWith("/password")) return words.passwordUnknown;
  return path.endsWith("/recovery-codes") ? words.codesUnknown : undefined;
}

/** A refusal that was looked up has no figures, and those of a stored one are out of date. */
function reasonOf(problem: Problem): string {
  const text = new Map(Object.entries(words.reasons)).get(problem.code) ?? problemText(problem);
  // The other refusals are those of the staff's routes.
  if (text !== strings.refusals.other) return text;
  return textInWords(problem.detail) || `The reason: ${problem.code.replaceAll("_", " ")}.`;
}
