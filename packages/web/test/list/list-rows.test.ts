import { itemOf } from "@quorumbook/server-kit";
import { expect, test } from "vitest";
import { rowsOf } from "../../src/parts/list/list-rows.ts";
import { piecesOf } from "../../src/parts/list/marked-text.ts";

test.each([
  "Run [quorumbook cluster restart node1] in the book's folder. If it stops again, [quorumbook logs node1] says why.",
  "On a server, run [quorumbook backup-key backup.key], and keep that file away from the servers.",
  "Run [quorumbook settings set SMTP_URL MAIL_FROM]. Without a domain, also set ORIGIN.",
  "Give all nodes the same address: [quorumbook settings set BACKUP_URL=ADDRESS]",
  "Stop all betting with [quorumbook suspend --all --here --reason TEXT]. Then see [quorumbook status], and replace it.",
  "Run [quorumbook restore BACKUP_URL --accounts --key FILE] on an empty database.",
  "Run: [quorumbook recover --data data/node1 --node node-0a1b2c --members node-0a1b2c=10.0.0.1:7000 --accept-data-loss]",
  "Then run [quorumbook guards --second-admin all --reason TEXT].",
  "See in [quorumbook logs caddy] why. There, [quorumbook logs] shows the error, and [quorumbook settings] shows the address.",
  "Run [quorumbook verify data/node1] on each, or [quorumbook verify] on a copy, and [quorumbook check] again.",
  "Run [quorumbook keys end 12]. See [quorumbook recover --help].",
  "Put it into quorumbook.env, as [docs/operate/backup.md#move-the-backup] says.",
])("the brackets mark what is no prose: %s", (marked) => {
  const pieces = piecesOf(marked.replaceAll(/[[\]]/g, ""));
  expect(pieces.map(({ type, text }) => (type === "words" ? text : `[${text}]`)).join("")).toBe(marked);
});

const silent = (node: string) =>
  itemOf("node-silent", `${node} does not respond.`, `Run quorumbook cluster restart ${node} there.`, node);
const noBackup = itemOf(
  "no-backup",
  "There is no continuous backup. That is bad.",
  "Run quorumbook backup-key backup.key.",
);

test("one outage is one row, and another fault keeps its own", () => {
  const rows = rowsOf(
    [
      itemOf("disk-full", "The disk is full.", "Make room.", "node3"),
      silent("node1"),
      silent("node2"),
      itemOf("no-leader", "There is no leader, so nobody can bet.", "See quorumbook recover --help."),
      itemOf("write-refused", "A write is refused.", "Look again.", "no_leader"),
      itemOf("machine-unchecked", "node1 has not reported.", "Look again.", "node1"),
    ],
    false,
  );
  expect(rows.map(({ line, items, commands }) => [line, items.length, commands])).toEqual([
    ["The disk is full.", 1, []],
    [
      "node1 and node2 are not responding, and betting is unavailable.",
      5,
      ["quorumbook cluster restart node1", "quorumbook cluster restart node2"],
    ],
  ]);
});

test("with a leader, a refused write is no consequence of a silent node", () => {
  const rows = rowsOf(
    [silent("node1"), itemOf("write-refused", "A write is refused.", "Look.", "overloaded")],
    false,
  );
  expect(rows.map(({ line }) => line)).toEqual(["node1 is not responding.", "A write is refused."]);
});

test("a missing backup is a note with play money, and a risk above the daily work with real money", () => {
  const items = [itemOf("reviews", "Withdrawals to review: 1.", "Review them."), noBackup];
  expect(rowsOf(items, false).map(({ weight }) => weight)).toEqual(["work", "note"]);
  expect(rowsOf(items, true)[0]).toMatchObject({ weight: "risk", line: "There is no continuous backup." });
});

test("a command that stands behind a condition is not offered without it", () => {
  const jumped = itemOf(
    "clock-jumped",
    "A clock has jumped.",
    "If the new time is right, run quorumbook confirm-clock --yes.",
  );
  expect(rowsOf([jumped, noBackup], false).map(({ commands }) => commands)).toEqual([
    [],
    ["quorumbook backup-key backup.key"],
  ]);
});
