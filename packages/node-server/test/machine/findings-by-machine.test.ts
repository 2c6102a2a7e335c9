import { itemOf } from "@quorumbook/server-kit";
import { expect, it } from "vitest";
import { merged, withAddresses } from "../../src/features/check/by-machine.ts";

it("tells a common finding once, and names the machine of any other by its address", () => {
  const key = itemOf("key-ends", "A key ends.", "Replace it.", "ends");
  const database = itemOf("no-database", "No database.", "Start it.");
  const found = merged(new Map(Object.entries({ node1: [key], node12: [key, database] })));
  const members = [1, 12].map((number) => ({ nodeId: `node${number}`, address: `10.0.0.${number}:8101` }));
  expect(withAddresses(found, members)).toEqual([
    key,
    { ...database, text: "At node12: No database.", remedy: "Start it. node12 is at 10.0.0.12:8101." },
  ]);
  const [command] = withAddresses([{ ...key, remedy: "At node1, run: quorumbook start" }], members);
  expect(command?.remedy).toBe("At node1, run: quorumbook start. node1 is at 10.0.0.1:8101.");
});
