import { expect, test } from "vitest";
import {
  type BackupRelation,
  bestOf,
  type Choice,
  chooseSource,
  type Log,
} from "../../src/operator/recover/choose-source.ts";

/** Each term after the first began after entry 5. */
function log(nodeId: string, term: number, index: number, more: Partial<Log> = {}): Log {
  const leaderships = [{ id: "1", after: 0 }, ...(term > 1 ? [{ id: `${term}`, after: 5 }] : [])];
  return {
    nodeId,
    epoch: "",
    last: { term, index },
    commitIndex: 5,
    history: { index, leaderships },
    isShortened: false,
    ...more,
  };
}

const [A, B, TORN] = [log("a", 2, 7), log("b", 2, 6), { isShortened: true }];

test("the best log has the highest term, then the highest index, and then is intact", () => {
  expect(bestOf([log("c", 1, 9), B, log("d", 2, 7, TORN), A])).toBe(A);
});

test.each<[string, Log[], BackupRelation, Choice]>([
  ["an intact quorum", [A, B], "nothingMore", "start"],
  ["an intact quorum of a forked book", [A, B], "forked", "start"],
  ["an intact quorum that is behind", [A, B], "continues", "backup"],
  ["a new book next to another", [A, B], "unrelated", "backup"],
  ["a node and a learner", [A, log("learner", 2, 7)], "nothingMore", "survivor"],
  ["nodes of two epochs", [A, { ...B, epoch: "other" }], "nothingMore", "survivor"],
  ["a torn log with an uncommitted end", [A, log("b", 1, 9, TORN)], "nothingMore", "survivor"],
  [
    "a torn log with another committed end",
    [A, log("b", 1, 9, { ...TORN, commitIndex: 6 })],
    "continues",
    "nodesForked",
  ],
  ["one node of a forked book", [A], "forked", "backupForked"],
  ["only a backup", [], "unrelated", "backup"],
  ["nothing", [], "nothingMore", "nothingLeft"],
])("the choice for %s", (_, logs, backup, choice) => {
  expect(chooseSource(logs, ["a", "b", "c"], backup)).toBe(choice);
});
