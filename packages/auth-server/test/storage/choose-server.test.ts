import { expect, test } from "vitest";
import { chooseServer, commonCluster } from "../../src/storage/galera/choose-server.ts";
import { openMysqlDatabase } from "../../src/storage/mysql-database.ts";

const WELL = { cluster: "ours", size: 2, isReady: true, isDonor: false, flushesCommits: true };
const FOREIGN = { ...WELL, cluster: "theirs", size: 5 };

test.each([
  ["is well", WELL, 0],
  ["is silent", undefined, 1],
  ["has no majority", { ...WELL, isReady: false }, 1],
  ["sends a whole copy", { ...WELL, isDonor: true }, 1],
  ["refuses writes", { ...WELL, refusal: "read_only is on" }, 1],
  ["was bootstrapped next to the others", { ...WELL, size: 1 }, 1],
  ["belongs to another cluster", FOREIGN, 1],
])("the choice when the first server %s", (_, first, place) => {
  expect(chooseServer([first, WELL, WELL], "ours")).toBe(place);
});

test("a donor is better than no server, and no server is better than one of another cluster", () => {
  expect(chooseServer([FOREIGN, { ...WELL, isDonor: true }], "ours")).toBe(1);
  expect(chooseServer([FOREIGN, undefined], "ours")).toBeUndefined();
});

test("a server that refuses writes comes after a donor, but still serves reads if it is the last", () => {
  const full = { ...WELL, refusal: "the table is full" };
  expect(chooseServer([full, { ...WELL, isDonor: true }], "ours")).toBe(1);
  expect(chooseServer([full, undefined], "ours")).toBe(0);
});

test("a starting process takes the cluster of most ready servers, and none in a tie", () => {
  expect(commonCluster([FOREIGN, WELL, WELL])).toBe("ours");
  expect(commonCluster([{ ...FOREIGN, isReady: false }, undefined, WELL])).toBe("ours");
  expect(commonCluster([FOREIGN, undefined, WELL])).toBeUndefined();
});

test.each(["", "localhost,", "localhost:port", "mysql://localhost", "ann@localhost"])(
  "galera=%s is refused",
  (list) => {
    expect(() => openMysqlDatabase(new URL(`mysql://a:b@localhost/c?galera=${list}`))).toThrow(
      "must list the other servers",
    );
  },
);
