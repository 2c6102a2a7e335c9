// Sends the slip as a multiple, and follows up on it, also after a reload.
import { afterSmallMove } from "../betting/least-odds.ts";
import type { MultipleRequest } from "@quorumbook/client";
import { account, type MultiplePlaced, multipleOrders, multiples, session, slip } from "../page/client.ts";
import { editableMoney } from "../text/money.ts";
import type { Decision } from "../stores/orders.ts";
import { entryId } from "../stores/slip.ts";

/** A multiple has no lowest odds. So after a small move, the page places it again at the new prices, this often at most. */
const REPEATS_MAX = 3;

export function placeMultiple(agreed: MultipleRequest, allowsSmallMoves: boolean): void {
  const user = session.user.peek();
  if (!user) return;
  const send = async (request: MultipleRequest, repeatsLeft: number): Promise<void> => {
    const { key, decision } = multipleOrders.place(user.id, request);
    slip.sent(
      request.legs.flatMap(({ picks }) => picks.map(entryId)),
      key,
    );
    const decided = await decision;
    const mayRepeat = repeatsLeft > 0 && decided.type === "refused" && session.user.peek()?.id === user.id;
    const moved = mayRepeat ? afterSmallMove(agreed, decided.problem) : undefined;
    if (moved === undefined) applyDecision(key, decided);
    else await send(moved, repeatsLeft - 1);
  };
  void send(agreed, allowsSmallMoves ? REPEATS_MAX : 0);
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
