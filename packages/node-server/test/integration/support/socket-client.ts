// A WebSocket client for tests that records all messages.
import { assertNo } from "@quorumbook/test-support";
import { expect } from "vitest";
import { WebSocket } from "ws";
import { assertDescribed } from "../../support/described.ts";

export interface Heard {
  readonly type: string;
  readonly [field: string]: unknown;
}

export class SocketClient {
  readonly heard: Heard[] = [];
  readonly #socket: WebSocket;
  readonly closed: Promise<number>;
  #waiting: (() => void)[] = [];
  #isClosed = false;

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.on("message", (data: Buffer) => {
      const message = JSON.parse(data.toString("utf8")) as Heard;
      assertDescribed(message.type, message);
      this.heard.push(message);
      this.#wake();
    });
    this.closed = new Promise((resolve) => {
      socket.on("close", (code) => {
        this.#isClosed = true;
        resolve(code);
        this.#wake();
      });
    });
  }

  #wake(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const wake of waiting) wake();
  }

  /** Connects and waits for the welcome. */
  static async connect(port: number, headers: Readonly<Record<string, string>> = {}): Promise<SocketClient> {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/ws`, { headers });
    const client = new SocketClient(socket);
    await new Promise<void>((resolve, reject) => {
      socket.once("open", () => resolve());
      socket.once("error", reject);
    });
    await client.next("welcome");
    return client;
  }

  send(message: unknown): void {
    this.#socket.send(
      typeof message === "string" || Buffer.isBuffer(message) ? message : JSON.stringify(message),
    );
  }

  /** The first message of such a type (and those fields) from `after` on, waiting for it where it has not come. */
  async next(
    type: string | readonly string[],
    fields: Readonly<Record<string, unknown>> = {},
    after = 0,
  ): Promise<Heard> {
    const types = [type].flat();
    const deadline = performance.now() + 10_000;
    for (;;) {
      const found = this.heard
        .slice(after)
        .find((message) => types.includes(message.type) && matches(message, fields));
      if (found !== undefined) return found;
      const left = deadline - performance.now();
      if (left <= 0 || this.#isClosed) {
        const when = this.#isClosed ? "before the close" : "within 10 s";
        throw new Error(
          `no ${types.join(" or ")} ${JSON.stringify(fields)} ${when}, among ${JSON.stringify(this.heard.slice(-20))}`,
        );
      }
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, left);
        this.#waiting.push(() => {
          clearTimeout(timer);
          resolve();
        });
      });
    }
  }

  /** Asks, and waits for the answer of that type. */
  ask(
    message: object,
    type: string | readonly string[],
    fields: Readonly<Record<string, unknown>> = {},
  ): Promise<Heard> {
    const after = this.heard.length;
    this.send(message);
    return this.next(type, fields, after);
  }

  /** Asks for what this connection has no right to, and expects a refusal with that code. */
  async expectDenied(message: Heard, code: string): Promise<void> {
    const refusal = message.type === "placeBet" ? "betRejected" : "error";
    const answer = await this.ask(message, [refusal, "authenticated", "watching", "betConfirmed"]);
    assertNo("wrongly granted access", () => expect(answer.type).toBe(refusal));
    expect(answer).toMatchObject({ code });
  }

  /** Everything sent before has arrived: the node answers in order. */
  async settled(): Promise<void> {
    await this.ask({ type: "ping" }, "pong");
  }

  types(): string[] {
    return this.heard.map(({ type }) => type);
  }

  of(...types: string[]): Heard[] {
    return this.heard.filter(({ type }) => types.includes(type));
  }

  /** Stops and starts reading, like a page whose computer sleeps. */
  pause(): void {
    this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  close(): Promise<number> {
    this.#socket.close();
    return this.closed;
  }

  terminate(): void {
    this.#socket.terminate();
  }
}

function matches(message: Heard, fields: Readonly<Record<string, unknown>>): boolean {
  return Object.entries(fields).every(
    ([name, value]) => JSON.stringify(message[name]) === JSON.stringify(value),
  );
}

/** Fails unless each index is at least the one before. */
export function expectInOrder(messages: readonly Heard[]): void {
  const indexes = messages.map(({ index }) => index as number);
  assertNo("gap in a stream", () => expect(indexes).toEqual([...indexes].sort((a, b) => a - b)));
}
