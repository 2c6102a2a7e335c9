import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { manyMessages, oneMessage } from "../../src/socket/long-answer.ts";
import { BUFFER_BYTES_MAX, Outbox } from "../../src/socket/outbox.ts";
import type { SocketConnection } from "../../src/socket/socket-server.ts";
import { TurnQueue } from "../../src/socket/turn-queue.ts";
import { limitUnreadBytes } from "../../src/socket/unread-bytes.ts";

/** A connection whose other end reads when the test says so. */
class StuckConnection implements SocketConnection {
  bufferedBytes = 0;
  sent = 0;
  closedWith: number | undefined;
  terminated = false;

  send(message: string | Uint8Array): void {
    this.sent += 1;
    this.bufferedBytes += message.length;
  }

  sendFragment(text: string): void {
    this.send(text);
  }

  ping(): void {
    this.sent += 1;
  }

  close(code: number): void {
    this.closedWith = code;
  }

  terminate(): void {
    this.terminated = true;
  }
}

let connection: StuckConnection;
let isUsedUp: boolean;
let outbox: Outbox;
const kilobyte = "x".repeat(1_024);

beforeEach(() => {
  vi.useFakeTimers();
  connection = new StuckConnection();
  isUsedUp = false;
  outbox = new Outbox(connection, {
    budget: { isUsedUp: () => isUsedUp, charge: (work) => work() },
    turns: new TurnQueue(),
    onError: () => undefined,
  });
});
afterEach(() => vi.useRealTimers());

it("a client that does not read is closed with 1013 after a megabyte", () => {
  for (let i = 0; i < 5_000; i += 1) outbox.send(kilobyte);
  expect(connection.closedWith).toBe(1013);
  expect(connection.bufferedBytes).toBeLessThanOrEqual(BUFFER_BYTES_MAX + 1_024);
  expect(outbox.isOpen).toBe(false);
  vi.advanceTimersByTime(10_000);
  expect(connection.terminated).toBe(true);
});

it("a client that reads is never disconnected", () => {
  for (let i = 0; i < 5_000; i += 1) {
    outbox.send(kilobyte);
    if (i % 500 === 0) connection.bufferedBytes = 0;
  }
  expect(connection.closedWith).toBeUndefined();
  expect(connection.sent).toBe(5_000);
});

const threeMegabytes = Array.from({ length: 3_072 }, () => kilobyte);

it("a slow reader gets all of a long answer, and later messages after it", () => {
  const send = vi.spyOn(connection, "send");
  outbox.send(manyMessages(threeMegabytes, String));
  outbox.send("later");
  for (let read = 0; read < 30; read += 1) {
    vi.advanceTimersByTime(5_000);
    expect(connection.bufferedBytes).toBeLessThan(BUFFER_BYTES_MAX / 4);
    connection.bufferedBytes = 0;
  }
  expect([connection.sent, connection.closedWith, outbox.unreadBytes]).toEqual([3_073, undefined, 0]);
  expect(send).toHaveBeenLastCalledWith("later");
});

it("a client that does not read a long answer is disconnected", () => {
  outbox.send(oneMessage(threeMegabytes.values()));
  vi.advanceTimersByTime(12_000);
  expect(connection.closedWith).toBe(1013);
  expect(connection.bufferedBytes).toBeLessThan(BUFFER_BYTES_MAX / 4);
});

it("long answers do not pile up", () => {
  for (let i = 0; i < 20; i += 1) outbox.send(oneMessage(threeMegabytes.values()));
  expect([connection.closedWith, connection.sent]).toEqual([1013, 1]);
});

it("a long answer waits for the work budget, and the client is not blamed", () => {
  isUsedUp = true;
  outbox.send(oneMessage([kilobyte].values()));
  vi.advanceTimersByTime(30_000);
  expect(connection.sent).toBe(0);
  isUsedUp = false;
  vi.advanceTimersByTime(100);
  expect([connection.sent, connection.closedWith]).toEqual([1, undefined]);
});

it("an answer that fails cuts the connection", () => {
  outbox.send(() => {
    throw new Error("no memory");
  });
  expect([connection.terminated, outbox.isOpen]).toEqual([true, false]);
});

it("an address with too many unread bytes loses its slowest connections", () => {
  const cut: string[] = [];
  const reader = (address: string, unreadBytes: number) => ({
    address,
    unreadBytes,
    terminate: () => void cut.push(`${address} ${unreadBytes}`),
  });
  limitUnreadBytes([reader("a", 70), reader("a", 0), reader("b", 90), reader("a", 10), reader("a", 60)], 100);
  expect(cut).toEqual(["a 70"]);
});
