import { expect, test } from "vitest";
import { GreetingPlaces } from "../../src/transport/greeting-places.ts";

/** How many of 100 connections from one address get a slot. */
function fill(places: GreetingPlaces, address: string): number {
  return Array.from({ length: 100 }, (_, port) => places.take({ address, port })).filter(Boolean).length;
}

test("one address cannot use another's slots, and a closed connection frees its slot", () => {
  const places = new GreetingPlaces();
  expect([fill(places, "one"), fill(places, "other")]).toEqual([16, 16]);
  places.release({ address: "one", port: 0 });
  expect(fill(places, "one")).toBe(1);
});

test("a member can reconnect while unauthenticated connections hold all slots", () => {
  const places = new GreetingPlaces();
  places.take({ address: "member", port: 1 });
  places.admit({ address: "member", port: 1 });
  for (let i = 0; i < 16; i++) fill(places, `stranger ${i}`);
  expect([fill(places, "one more"), fill(places, "member")]).toEqual([0, 16]);
});
