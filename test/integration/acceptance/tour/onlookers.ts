// While examples are recorded, two more sockets follow a stop. They receive the messages that the tour does not wait for.
import { IS_RECORDING } from "../support/examples.ts";
import type { Game } from "../support/people.ts";
import { Socket } from "../support/socket.ts";
import type { Stop } from "./stop.ts";

export async function onlookersAt(stop: Stop): Promise<AsyncDisposableStack> {
  const sockets = new AsyncDisposableStack();
  if (!IS_RECORDING) return sockets;
  const admin = sockets.use(await Socket.open(stop.node.wsPort));
  await admin.ask({ type: "authenticate", token: stop.adminToken }, "authenticated");
  await admin.ask({ type: "subscribe", games: "open" }, "subscribed");
  await admin.ask({ type: "watch", bets: { minStake: 100 }, cluster: true }, "watching");

  const body = { question: "Who wins?", outcomes: ["Home", "Away"], odds: "moving", depth: "room" };
  const { id } = (await stop.admin.post<Game>("/api/games", body)).body;
  const bettor = sockets.use(await Socket.open(stop.node.wsPort));
  await bettor.ask({ type: "authenticate", token: stop.bettorToken }, "authenticated");
  await bettor.ask({ type: "show", games: [id] }, "games");
  const bet = { gameId: id, outcome: "opt1", stake: 500, odds: 1.5, accept: "better" };
  await admin.ask({ type: "placeBet", requestId: `first-bet-${stop.name}`, ...bet }, "betConfirmed");
  await bettor.next("prices");
  return sockets;
}
