import { expect, test } from "vitest";
import { peerUrls } from "../src/peer-urls.ts";

function urlOfNewMember(address: string, { reachable = true, thirdPort = 8093 } = {}): string | undefined {
  const configured = new Map([
    ["node2", new URL("http://b:8092")],
    ["node3", new URL(`http://c:${thirdPort}`)],
  ]);
  const members = ["a:8101", "b:8102", "c:8103", address].map((address, at) => ({
    nodeId: `node${at + 1}`,
    address,
    voter: true,
    reachable,
  }));
  return peerUrls(configured, { nodeId: "node1", members }).get("node4")?.origin;
}

test("a member that joined later has its ports as far apart as the others", () => {
  expect(urlOfNewMember("d:8104")).toBe("http://d:8094");
  expect(urlOfNewMember("[::1]:8104")).toBe("http://[::1]:8094");
});

test("a new member has no URL if it is unreachable, or if the ports follow no pattern", () => {
  expect(urlOfNewMember("d:8104", { reachable: false })).toBeUndefined();
  expect(urlOfNewMember("d:8104", { thirdPort: 9000 })).toBeUndefined();
  expect(urlOfNewMember("d:9")).toBeUndefined();
});
