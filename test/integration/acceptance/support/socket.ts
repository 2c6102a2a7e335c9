// A WebSocket client that records all messages in order.
import { once } from "node:events";
import { expect } from "vitest";
import { WebSocket } from "ws";
import { assertNo, waitFor } from "@quorumbook/test-support";
import { keepMessage } from "./examples.ts";

export interface Message {
  readonly type: string;
  readonly index?: number;
  readonly replay?: boolean;
  readonly [field: string]: unknown;
}

type Wanted = string | ((message: Message) => boolean);

export class Socket implements AsyncDisposable {
  /** All messages so far, in order. */
  readonly inbox: Message[] = [];
  /** When each of them came, in ms. */
  readonly cameAt: number[] = [];
  closeCode: number | undefined;
  readonly #socket: WebSocket;
  #read = 0;

  private constructor(port: number) {
    this.#socket = new WebSocket(`ws://127.0.0.1:${port}/ws`);
    this.#socket.on("message", (data: Buffer) => {
      this.cameAt.push(performance.now());
      const message = JSON.parse(data.toString("utf8")) as Message;
      this.inbox.push(message);
      keepMessage("received", message);
    });
    this.#socket.on("close", (code) => {
      this.closeCode = code;
    });
  }

  /** Opens a connection and waits for the node's welcome. */
  static async open(port: number): Promise<Socket> {
    const socket = new Socket(port);
    await once(socket.#socket, "open");
    await socket.next("welcome");
    return socket;
  }

  send(message: object): void {
    keepMessage("sent", message);
    this.#socket.send(JSON.stringify(message));
  }

  sendRaw(data: string | Uint8Array): void {
    this.#socket.send(data);
  }

  /** Waits for the next matching message, and skips others. */
  async next(wanted: Wanted): Promise<Message> {
    const fits = typeof wanted === "string" ? (one: Message) => one.type === wanted : wanted;
    const what = typeof wanted === "string" ? wanted : wanted.toString();
    try {
      return await waitFor(`a message came: ${what}`, () => {
        const at = this.inbox.findIndex((one, position) => position >= this.#read && fits(one));
        if (at === -1) return undefined;
        this.#read = at + 1;
        return this.inbox[at];
      });
    } catch (error) {
      const since = JSON.stringify(this.inbox.slice(this.#read)).slice(0, 1_500);
      throw new Error(`${(error as Error).message}; came since: ${since}`, { cause: error });
    }
  }

  /** Sends and waits for the answer. */
  ask(message: object, wanted: Wanted): Promise<Message> {
    this.skipToNow();
    this.send(message);
    return this.next(wanted);
  }

  /** Asks for something that this connection has no right to, and returns the refusal. */
  async refusalOf(message: object): Promise<Message> {
    const grants = ["authenticated", "betConfirmed", "betWaiting", "watching"];
    const answer = await this.ask(message, ({ type }) => ["error", "betRejected", ...grants].includes(type));
    assertNo("wrongly granted access", () => expect(grants).not.toContain(answer.type));
    return answer;
  }

  /** After a ping and its pong, all earlier messages have arrived. */
  async settle(): Promise<void> {
    await this.ask({ type: "ping" }, "pong");
  }

  /** Makes `next` skip all messages received so far. */
  skipToNow(): void {
    this.#read = this.inbox.length;
  }

  /** All messages so far of these types. */
  all(...types: readonly string[]): readonly Message[] {
    return this.inbox.filter((one) => types.includes(one.type));
  }

  async closed(): Promise<number> {
    return waitFor("the connection is closed", () => this.closeCode);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.closeCode !== undefined) return;
    const closed = once(this.#socket, "close");
    this.#socket.terminate();
    await closed;
  }
}

/** A finished replay has the events that another connection got live. It may have newer ones, which are not judged. */
export function expectReplay(replayed: readonly Message[], live: readonly Message[]): void {
  const last = live.at(-1)?.index ?? 0;
  const eventsOf = (stream: readonly Message[]) =>
    stream.filter(({ index }) => index! <= last).map(({ index, type }) => `${index} ${type}`);
  assertNo("gap in a stream", () => expect(eventsOf(replayed)).toEqual(eventsOf(live)));
}

export const publicTypes = [
  "oddsChanged",
  "gameCreated",
  "gameSuspended",
  "gameResumed",
  "gameClosed",
  "gameSettled",
  "gameVoided",
] as const;
export const personalTypes = ["betConfirmed", "betSettled", "balanceChanged"] as const;
