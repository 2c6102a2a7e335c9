// The one summary of a request. Its author's dialog, the inbox and `quorumbook approve` all show these sentences.
import type { UserId } from "@quorumbook/betting-core";
import { inSlices } from "@quorumbook/server-kit";
import type { Refusal } from "../../contract/problem-codes.ts";
import type { Summary } from "../inbox/contract.ts";
import type { Scene, Value } from "./guarded.ts";
import { counted, isRefusalOfBook, wouldRefuse } from "./lookups.ts";
import type { GuardedRequest } from "./read-request.ts";

/** A summary lists so many customers and values. Its sums cover all. */
const CUSTOMERS_MAX = 20;
const VALUES_MAX = 500;

interface Change {
  readonly userId: UserId;
  readonly change: number;
  readonly balance: number;
  /** By how much the customer's debt grows. */
  readonly debt: number;
}

/** @param seesBalances a trader learns what each customer gains or loses, but not what they have */
export async function summarise(
  request: GuardedRequest,
  scene: Scene,
  seesBalances: boolean,
  rivals: readonly string[],
): Promise<Summary> {
  const { declared, parts } = request;
  const refusal = await refusalOf(request, scene);
  const whole = await scene.services.archiveAccess.read(() => declared.summary(parts, scene));
  const isVoid = refusal !== undefined && !isMendable(refusal);
  const draft = isVoid ? { ...whole, gains: new Map<UserId, number>(), notes: [] } : whole;
  const changes: Change[] = [];
  for await (const [userId, change] of inSlices(draft.gains ?? [])) {
    const balance = scene.book.account(userId)?.balance ?? 0;
    changes.push({ userId, change, balance, debt: Math.max(0, Math.min(-change, 0 - balance - change)) });
  }
  const [paid, takenBack, debts] = [
    sumOf(changes.map(({ change }) => change)),
    sumOf(changes.map(({ change }) => -change)),
    sumOf(changes.map(({ debt }) => debt)),
  ];
  const listed = changes
    .sort((one, other) => other.debt - one.debt || Math.abs(other.change) - Math.abs(one.change))
    .slice(0, CUSTOMERS_MAX);
  const { values = [], notes = [], warnings = [], subject, previewHashes } = draft;
  const total = (verb: string, word: string, { amount, count }: typeof paid) =>
    count > 0 && `It ${verb} ${scene.money(amount)} ${word} ${counted(count, "customer")}.`;
  return {
    title: draft.title,
    ...(subject !== undefined && { subject }),
    values: [...values.slice(0, VALUES_MAX), ...reasonsIn(parts.body)].flatMap(([name, after, before]) =>
      after === undefined ? [] : { name, after, ...(before !== undefined && before !== after && { before }) },
    ),
    paid: paid.amount,
    takenBack: takenBack.amount,
    debts: debts.amount,
    notes: sentencesIn([
      total("pays", "to", paid),
      total("takes", "from", takenBack),
      paid.count + takenBack.count === 0 && "No customer's balance changes.",
      ...notes,
      changes.length > listed.length &&
        `The list has the ${CUSTOMERS_MAX} largest of ${changes.length} customers.`,
      values.length > VALUES_MAX && `Only the first ${VALUES_MAX} of ${values.length} items are listed.`,
    ]),
    customers: listed.map((each) => ({
      userId: each.userId,
      change: each.change,
      text: sentencesIn([changeText(scene, each), ...(seesBalances ? accountText(scene, each) : [])]).join(
        " ",
      ),
    })),
    ...(refusal && { refusal: refusal.detail }),
    warnings: sentencesIn([
      refusal && wouldRefuse(refusal.detail),
      ...rivals,
      debts.count > 0 &&
        `It leaves ${counted(debts.count, "customer")} with new debts of ${scene.money(debts.amount)}.`,
      ...warnings,
    ]),
    ...(previewHashes && { previewHashes: [...previewHashes] }),
  };
}

/** A stale request is no refused one here: its summary has the new figures, with which it can be made again. */
async function refusalOf({ declared, parts }: GuardedRequest, scene: Scene): Promise<Refusal | undefined> {
  try {
    await scene.services.archiveAccess.read(() => declared.check?.(parts, scene));
    return undefined;
  } catch (error) {
    if (!isRefusalOfBook(error)) throw error;
    return error.refusal.code === "preview_stale" ? undefined : error.refusal;
  }
}

/** With `force`, with a reason, or once its market is closed, the request would do what its figures say. */
function isMendable({ code, facts }: Refusal): boolean {
  const isOpen = code === "wrong_status" && ["open", "suspended"].includes(facts?.["gameStatus"] as string);
  return isOpen || code === "margin_exceeded" || code === "already_settled";
}

/** Adds up the amounts above 0. */
function sumOf(amounts: readonly number[]) {
  const counting = amounts.filter((amount) => amount > 0);
  return { count: counting.length, amount: counting.reduce((sum, amount) => sum + amount, 0) };
}

function reasonsIn(body: unknown): Value[] {
  const { reason, publicReason, force } = (body ?? {}) as {
    reason?: string;
    publicReason?: string;
    force?: boolean;
  };
  return [
    ["Reason", reason],
    ["Reason for customers", publicReason],
    ["May exceed the house's reserve", force ? "yes" : undefined],
  ];
}

function changeText({ money }: Scene, { change }: Change): string {
  if (change === 0) return "The balance stays as it is.";
  return `${change > 0 ? "Gets" : "Loses"} ${money(Math.abs(change))}.`;
}

function accountText({ book, money }: Scene, { userId, change, balance }: Change): (string | false)[] {
  const stated = (amount: number): string => (amount < 0 ? `a debt of ${money(-amount)}` : money(amount));
  if (change === 0) return [`It is ${stated(balance)}.`];
  const after = balance + change;
  const waiting = change > 0 ? [] : book.payments({ userId, state: "requested", kind: "withdrawal" }).items;
  return [
    `The balance goes from ${stated(balance)} to ${stated(after)}.`,
    ...waiting.map(
      ({ id, amount, claim }) =>
        `Withdrawal ${id} of ${money(amount)} ${claim === undefined ? "is not sent yet" : "is claimed, and may be on its way"}.`,
    ),
  ];
}

function sentencesIn(sentences: readonly (string | false | undefined)[]): string[] {
  return sentences.filter((sentence) => typeof sentence === "string");
}
