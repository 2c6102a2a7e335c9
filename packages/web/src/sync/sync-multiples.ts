// Sends the slip as a multiple.
import { afterSmallMove } from "../betting/least-odds.ts";
import type { MultipleBooked, MultipleRequest } from "@quorumbook/client";
import { account, multiples, session, slip } from "../page/client.ts";
import { entryId } from "../stores/slip.ts";
import { sendSlip } from "./send-slip.ts";

/** A multiple has no lowest odds. So after a small move, the page places it again at the new prices, this often at most. */
const REPEATS_MAX = 3;

export function placeMultiple(agreed: MultipleRequest, allowsSmallMoves: boolean): void {
  const user = session.user.peek();
  if (!user) return;
  const ids = agreed.legs.flatMap(({ picks }) => picks.map(entryId));
  const send = async (request: MultipleRequest, repeatsLeft: number): Promise<void> => {
    // The personal stream's message has no balance.
    const [key, answer] = await sendSlip<MultipleBooked | Pick<MultipleBooked, "multiple">>(
      ids,
      "/api/multiples",
      request,
    );
    if (session.user.peek()?.id !== user.id) return;
    if (!answer.ok) {
      const moved = repeatsLeft > 0 ? afterSmallMove(agreed, answer.problem) : undefined;
      return moved ? await send(moved, repeatsLeft - 1) : slip.failed(key, answer.problem);
    }
    const { multiple } = answer.value;
    if ("balance" in answer.value) account.apply(answer.value);
    multiples.putAll([multiple], multiple.index);
    slip.placed(key, multiple);
  };
  void send(agreed, allowsSmallMoves ? REPEATS_MAX : 0);
}
