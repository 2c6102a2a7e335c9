// @module-tag linux
import { expect, it } from "vitest";
import { bookCommand, type BookNames } from "../../src/lib/book-command.ts";
import { nameBookWith, withTypedCommands } from "../../src/lib/typed-command.ts";

const TRIAL = { folder: "/srv/a trial", port: 9000, url: "http://127.0.0.1:9000" };
const DATA = "QUORUMBOOK_DATA='/srv/a trial'";

function shown(book: BookNames, text: string): string {
  nameBookWith((mention) => bookCommand(book, mention));
  const once = withTypedCommands(text);
  expect(withTypedCommands(once), "a second pass changes nothing").toBe(once);
  return once.replaceAll("npx ", "");
}

it.each([
  [
    "Run quorumbook cluster restart node2 in its folder.",
    "Run quorumbook cluster restart node2 --data '/srv/a trial' in its folder.",
  ],
  ["quorumbook logs auth says why", "quorumbook logs auth --data '/srv/a trial' says why"],
  ["quorumbook logs --level warn", "quorumbook logs --data '/srv/a trial' --level warn"],
  ["quorumbook cluster shrink", `${DATA} quorumbook cluster shrink`],
  [
    "run quorumbook start, or quorumbook recover",
    `run PORT=9000 ${DATA} quorumbook start, or PORT=9000 ${DATA} quorumbook recover`,
  ],
  ["quorumbook reconcile FILE", `${DATA} QUORUMBOOK_URL=http://127.0.0.1:9000 quorumbook reconcile FILE`],
  ["quorumbook create-admin NAME", `${DATA} quorumbook create-admin NAME`],
  [
    "quorumbook restore URL --accounts --key FILE",
    `PORT=9000 ${DATA} quorumbook restore URL --accounts --key FILE`,
  ],
])("for a book in another folder, %s names it", (advice, named) => {
  expect(shown(TRIAL, advice)).toBe(named);
  expect(shown({}, advice)).toBe(advice);
});

it.each([
  "quorumbook feed --help",
  "quorumbook demo",
  "quorumbook start --room",
  "quorumbook restore URL --key FILE in a new folder",
  "quorumbook recover --data data/node1 --node node1",
])("%s is not about this book, and stays", (advice) => {
  expect(shown(TRIAL, advice)).toBe(advice);
});

it("a room is started as a room", () => {
  const room = { folder: "/data-room", isRoom: true };
  expect(shown(room, "quorumbook start; quorumbook logs")).toBe(
    "quorumbook start --room; quorumbook logs --data /data-room",
  );
});

it("in a cluster, a command for another machine does not get this machine's folder", () => {
  expect(
    shown(
      { ...TRIAL, isMember: true },
      "On another machine, run quorumbook join-token. Here, run quorumbook join",
    ),
  ).toBe(`On another machine, run quorumbook join-token. Here, run PORT=9000 ${DATA} quorumbook join`);
});
