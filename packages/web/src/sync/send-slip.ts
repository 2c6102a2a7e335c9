import { type Answer, BET_WAITING, type BetPlaced } from "@quorumbook/client";
import { isPool } from "../betting/strategy.ts";
import { acceptPolicy } from "../page/accept-policy.ts";
import { matchName, pickName } from "../matches/market-names.ts";
import { games, session, slip, writes } from "../page/client.ts";
import { isRoom } from "../page/site.ts";
import { entryId, type SlipEntry } from "../stores/slip.ts";
import { applyPlaced } from "./sync-own.ts";

/** Sends an entry of the slip; its state shows how it goes. */
export async function placeEntry(id: string, minOdds?: number): Promise<void> {
  const user = session.user.peek();
  const order = slip.order(id, acceptPolicy.peek());
  if (!user || !order) return;
  // A pool's payout ignores the odds, so a lock on them could only refuse the bet.
  const accept = isPool(games.peek(order.gameId) ?? {}) ? "any" : acceptPolicy.peek();
  const body = minOdds === undefined ? { ...order, accept } : { ...order, accept: "any", minOdds };
  const [key, answer] = await sendSlip<BetPlaced>([id], "/api/bets", body);
  if (session.user.peek()?.id !== user.id) return;
  if (!answer.ok) return slip.failed(key, answer.problem);
  applyPlaced(answer.value);
  slip.placed(key, answer.value.bet);
}

/** Sends these entries of the slip as one bet, and shows there how it goes. @returns its key and its answer */
export async function sendSlip<Placed>(
  ids: readonly string[],
  path: string,
  body: object,
): Promise<[string, Answer<Placed>]> {
  const entries = slip.entries.peek().filter((entry) => ids.includes(entryId(entry)));
  const name = entries.map(nameOf).join(", ");
  const request = { method: "POST", path, body, name, subject: `${path} ${[...ids].sort().join()}` };
  const userId = session.user.peek()?.id ?? "";
  const { key, answer } = writes.send<Placed>(request, ({ code, facts }) =>
    code === BET_WAITING ? slip.waiting(key, Date.parse(String(facts["decideAt"]))) : slip.checking(key),
  );
  slip.sent(ids, key);
  const decided = await answer;
  // A room clears the slip at the result, and the refusal with it.
  if (isRoom.peek() && !decided.ok && decided.problem.code === "betting_closed" && !writes.log.find(key))
    writes.tellRefusal(request, userId, decided.problem);
  return [key, decided];
}

function nameOf({ gameId, outcome }: SlipEntry): string {
  const game = games.peek(gameId);
  const label = game?.outcomes.find(({ key }) => key === outcome)?.label;
  return game && label ? `${pickName(game, label)} (${matchName(game)})` : "";
}
