// One customer of a burst. They watch the game, place one bet, and retry by the rules of the client library.
import { setTimeout as wait } from "node:timers/promises";
import { type Answer, type BetOrder, type EventStreamPorts, untilDecided } from "@quorumbook/client";
import { freshKey } from "../load/bettors.ts";
import { HttpConnection } from "../load/http-connection.ts";
import { SocketConnection } from "../load/socket-connection.ts";

/** Each release's own class decides when a socket's bet is copied over HTTP. A whole `EventStream` would cost too much. */
export type SocketBetsClass = new (
  ports: Pick<EventStreamPorts, "now" | "after" | "placeBet">,
) => {
  place(bet: BetOrder, key: string, send: () => void): Promise<Answer<unknown>>;
  endSilence(): void;
  answer(message: unknown): void;
  refuse(message: unknown): void;
};

export class Customer {
  /** The status of each HTTP response; 0 for a broken connection. */
  readonly statuses: number[] = [];
  readonly socket: SocketConnection;
  readonly #port: number;
  readonly #token: string;
  readonly #connections: HttpConnection[] = [];

  private constructor(port: number, token: string, socket: SocketConnection) {
    this.#port = port;
    this.#token = token;
    this.socket = socket;
  }

  static async watch(port: number, token: string, gameId: number): Promise<Customer> {
    const socket = await SocketConnection.open(port);
    socket.send(JSON.stringify({ type: "authenticate", token }));
    await socket.next('{"type":"authenticated"');
    socket.send(JSON.stringify({ type: "show", games: [gameId], inFull: [gameId] }));
    await socket.next('{"type":"games"');
    return new Customer(port, token, socket);
  }

  async bet(bet: BetOrder, overSocket?: SocketBetsClass): Promise<void> {
    const key = freshKey();
    const send = overSocket ? this.#sender(overSocket, bet, key) : () => this.#post(bet, key);
    const decision = await untilDecided(send, { wait, random: Math.random });
    if (decision.type !== "accepted") throw new Error(`a bet got ${JSON.stringify(decision.problem)}`);
  }

  leave(): void {
    for (const connection of [this.socket, ...this.#connections]) connection.close();
  }

  #sender(Bets: SocketBetsClass, bet: BetOrder, requestId: string): () => Promise<Answer<unknown>> {
    const bets = new Bets({
      now: () => performance.now(),
      after(ms, work) {
        const timer = setTimeout(work, ms);
        return () => clearTimeout(timer);
      },
      placeBet: (order, key, options) => this.#post(order, key, options?.hedge),
    });
    this.socket.onText = (text) => {
      bets.endSilence();
      // The bare server's confirmation has only its type.
      if (text.includes('"betConfirmed"')) bets.answer({ type: "betConfirmed", requestId, bet });
      else if (text.includes('"betRejected"')) bets.refuse(JSON.parse(text.toString()));
    };
    const send = (): void => this.socket.send(JSON.stringify({ type: "placeBet", requestId, ...bet }));
    return () => (this.socket.isClosed ? this.#post(bet, requestId) : bets.place(bet, requestId, send));
  }

  async #post(bet: BetOrder, key: string, isHedge = false): Promise<Answer<never>> {
    const body = JSON.stringify(bet);
    const request =
      `POST /api/bets HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\nAuthorization: Bearer ${this.#token}\r\n` +
      `${isHedge ? "Book-Hedge: 1\r\n" : ""}Idempotency-Key: ${key}\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
    const connection = this.#connections.pop() ?? (await HttpConnection.open(this.#port));
    return await new Promise((resolve) => {
      connection.ask(request, (status, text, head) => {
        this.statuses.push(status);
        if (status > 0) this.#connections.push(connection);
        if (status === 200 || status === 201) return resolve({ ok: true, value: {} as never, index: 0 });
        const code = /"code":"(\w+)"/.exec(text.toString())?.[1] ?? "outcome_unknown";
        const retryAfter = Number(/retry-after: (\d+)/i.exec(head.toString())?.[1] ?? 0);
        resolve({ ok: false, problem: { code, status, detail: text.toString(), retryAfter, facts: {} } });
      });
    });
  }
}
