// Sends the slip as a multiple, and follows up on it, also after a reload.
import type { MultipleRequest } from "@quorumbook/client";
import { account, type MultiplePlaced, multipleOrders, multiples, session, slip } from "./client.ts";
import { editableMoney } from "./text/money.ts";
import type { Decision } from "./stores/orders.ts";
import { entryId } from "./stores/slip.ts";

export function placeMultiple(request: MultipleRequest): void {
  const user = session.user.peek();
  if (!user) return;
  const { key, decision } = multipleOrders.place(user.id, request);
  slip.sent(
    request.legs.flatMap(({ picks }) => picks.map(entryId)),
    key,
  );
  void decision.then((decided) => applyDecision(key, decided));
}

export function resumeMultiples(userId: string): void {
  for (const { order, decision } of multipleOrders.resume(userId)) {
    const picks = order.bet.legs.flatMap(({ picks, odds }) => picks.map((pick) => ({ ...pick, odds })));
    slip.restore(order.key, picks, editableMoney(order.bet.stake));
    void decision.then((decided) => applyDecision(order.key, decided));
  }
}

function applyDecision(key: string, decision: Decision<MultiplePlaced>): void {
  if (decision.type === "placed" && decision.placed) {
    account.apply(decision.placed);
    multiples.putAll([decision.bet], decision.bet.index);
  }
  slip.decided(key, decision);
}
