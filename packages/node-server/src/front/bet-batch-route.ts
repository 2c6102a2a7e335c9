// Takes a batch of bets from the entry point. Each bet has its own token, and takes the fast path as if it came alone.
import type { IncomingMessage, ServerResponse } from "node:http";
import { BATCHED_HEADERS, type BatchedAnswer, type BatchedBet, BET_BATCH } from "@quorumbook/server-kit";
import type { BetRoute } from "./bet-route.ts";
import { NodeExchange } from "./node-exchange.ts";

export function isBetBatch({ method, url, headers }: IncomingMessage): boolean {
  return (
    method === "POST" && url === BET_BATCH.path && Number(headers["content-length"]) <= BET_BATCH.bytesMax
  );
}

export function serveBetBatch(route: BetRoute, request: IncomingMessage, response: ServerResponse): void {
  new NodeExchange(request, response).collect((body) => {
    const bets = betsIn(body);
    if (bets === undefined) {
      response.writeHead(400).end();
      return;
    }
    const send = answerWriter(response, bets.length);
    for (const [place, bet] of bets.entries()) {
      const head = route.read({ header: (name) => bet[1 + BATCHED_HEADERS.indexOf(name)] ?? undefined });
      const answer = (status: number, headers: readonly string[], text: string): void =>
        send([place, status, headers as string[], text]);
      const placed = head && route.place({ answer }, head, Buffer.from(bet[0], "latin1"));
      if (placed === undefined) send([place]);
    }
  });
}

function betsIn(body: Buffer): readonly BatchedBet[] | undefined {
  let bets: unknown;
  try {
    bets = JSON.parse(body.toString());
  } catch {
    return undefined;
  }
  const isBatch =
    Array.isArray(bets) && bets.length > 0 && bets.length <= BET_BATCH.betsMax && bets.every(isBet);
  return isBatch ? (bets as BatchedBet[]) : undefined;
}

function isBet(bet: unknown): boolean {
  return (
    Array.isArray(bet) &&
    typeof bet[0] === "string" &&
    bet.every((text) => text === null || (typeof text === "string" && text.length <= BET_BATCH.betLengthMax))
  );
}

/** The answers of one commit leave in one write. The last one ends the response. */
function answerWriter(response: ServerResponse, count: number): (answer: BatchedAnswer) => void {
  let left = count;
  let lines = "";
  const flush = (): void => {
    if (left > 0) response.write(lines);
    lines = "";
  };
  return (answer) => {
    if (lines === "" && left > 1) setImmediate(flush);
    lines += `${JSON.stringify(answer)}\n`;
    if (--left === 0) response.end(lines);
  };
}
