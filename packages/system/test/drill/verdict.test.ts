import { expect, test } from "vitest";
import { type Account, compareDigests, type Records, verdictOn } from "../../src/operator/drill/verdict.ts";

const WON = { id: 1, outcome: "opt1", stake: 333, odds: 2.0005 };
const LOST = { id: 2, outcome: "opt2", stake: 100, odds: 3 };
const EXTRA = { ...LOST, id: 3 };

const node = (nodeId: string, index = 9, value = "aa", reachable = true) => ({
  nodeId,
  reachable,
  digest: { index, value },
});

function judge(change: Partial<Account>, own: Partial<Records> = {}, obstacles: string[] = []) {
  const records = { openingBalance: 1000, acknowledged: [WON, LOST], refused: 1, undecided: 0, ...own };
  const accounts = [{ records, bets: [LOST, WON], balance: 1233, ...change }];
  const digests = compareDigests([node("a"), node("b")], 9);
  const { result, bets } = verdictOn({ accounts, winner: "opt1", digests, obstacles });
  return [result, bets.lost, bets.doubled];
}

test("a book that holds what its customers were told passes", () => {
  expect(judge({})).toEqual(["passed", 0, 0]);
});

test("a missing, extra or changed bet fails, and so does one cent", () => {
  expect(judge({ bets: [WON] })).toEqual(["failed", 1, 0]);
  expect(judge({ bets: [WON, LOST, EXTRA] })).toEqual(["failed", 0, 1]);
  expect(judge({ bets: [WON, LOST, LOST] })).toEqual(["failed", 0, 1]);
  expect(judge({ bets: [WON, { ...LOST, odds: 2.9 }] })).toEqual(["failed", 1, 1]);
  expect(judge({ balance: 1234 })).toEqual(["failed", 0, 0]);
});

test("a lost bet is found although an equal one has taken its id", () => {
  expect(judge({}, { acknowledged: [WON, LOST, LOST] })).toEqual(["failed", 1, 0]);
});

test("what was not checked neither passes nor fails, and hides no loss", () => {
  const incomplete = ["incomplete", 0, 0];
  expect(judge({ bets: undefined })).toEqual(incomplete);
  expect(judge({ balance: undefined })).toEqual(incomplete);
  expect(judge({ bets: [WON, LOST, EXTRA], balance: 1133 }, { undecided: 1 })).toEqual(incomplete);
  expect(judge({ bets: [], balance: 1000 }, { acknowledged: [] })).toEqual(incomplete);
  expect(judge({}, {}, ["node2 crashed"])).toEqual(incomplete);
  expect(judge({ bets: [WON] }, { undecided: 1 })).toEqual(["failed", 1, 0]);
});

test.each([
  ["equal", "passed", [node("a"), node("b")]],
  ["different", "failed", [node("a"), node("b", 9, "bb"), node("c", 9, "aa", false)]],
  ["from before the settlement", "incomplete", [node("a", 8), node("b", 8)]],
  ["of different entries", "incomplete", [node("a"), node("b", 10)]],
  ["remembered from a dead node", "incomplete", [node("a"), node("b", 9, "aa", false)]],
  ["unknown", "incomplete", []],
])("digests that are %s count as %s", (_what, result, nodes) => {
  expect(compareDigests(nodes, 9).result).toBe(result);
});
