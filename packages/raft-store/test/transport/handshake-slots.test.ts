import { expect, test } from "vitest";
import { HandshakeSlots } from "../../src/transport/handshake-slots.ts";

/** How many of 100 connections from one address get a slot. */
function fill(slots: HandshakeSlots, address: string): number {
  return Array.from({ length: 100 }, (_, port) => slots.take({ address, port })).filter(Boolean).length;
}

test("one address cannot use another's slots, and a closed connection frees its slot", () => {
  const slots = new HandshakeSlots();
  expect([fill(slots, "one"), fill(slots, "other")]).toEqual([16, 16]);
  slots.release({ address: "one", port: 0 });
  expect(fill(slots, "one")).toBe(1);
});

test("a member can reconnect while unauthenticated connections hold all slots", () => {
  const slots = new HandshakeSlots();
  slots.take({ address: "member", port: 1 });
  slots.admit({ address: "member", port: 1 });
  for (let i = 0; i < 16; i++) fill(slots, `stranger ${i}`);
  expect([fill(slots, "one more"), fill(slots, "member")]).toEqual([0, 16]);
});
