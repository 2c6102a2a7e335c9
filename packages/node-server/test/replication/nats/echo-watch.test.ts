import { expect, it } from "vitest";
import { EchoWatch } from "../../../src/replication/log/nats/echo-watch.ts";

const dueAt = (watch: EchoWatch, ...seconds: number[]) => seconds.map((at) => watch.due(at * 1_000));

it("requests a new reader, then another server, if stored messages are not delivered", () => {
  const watch = new EchoWatch();
  watch.sent(0);
  watch.stored(500);
  watch.sent(2_000);
  watch.stored(2_500);
  const due = dueAt(watch, 3, 4, 5, 7, 9, 10, 11);
  expect(due).toEqual([undefined, "reader", undefined, "reader", undefined, "reader", "server"]);
});

it("keeps the reader where nothing is stored: the servers may be electing a leader", () => {
  const watch = new EchoWatch();
  watch.sent(0);
  expect(dueAt(watch, 3, 6, 9, 10)).toEqual([undefined, undefined, undefined, "server"]);
});

it("does nothing if all messages are delivered, even before their acknowledgement", () => {
  const watch = new EchoWatch();
  watch.sent(0);
  watch.heard();
  watch.stored(1);
  expect(dueAt(watch, 60)).toEqual([undefined]);
});
