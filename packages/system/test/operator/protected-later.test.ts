// @module-tag feature
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Book, createBook, restoreBook, SYSTEM } from "@quorumbook/betting-core";
import { siteUserOf, withKindDefaults } from "@quorumbook/betting-core/internal";
import { readRestoreNote, regainingCommands, writeRestoreNote } from "@quorumbook/node-server/operations";
import { describe, expect, it } from "vitest";
import { ProtectedLater } from "../../src/operator/backup/protected-later.ts";

const DAY = 86_400_000;
const START = Date.parse("2027-03-01T12:00:00Z");
const CUSTOMERS = ["ann", "ben", "cy", "new"];
const reason = "A test";
const limits = (actor: string, fields: object) => ({
  type: "setLimits",
  actor,
  limits: { deposit: {}, stake: {}, loss: {}, ...fields },
});
const link = (userId: string, otherId: string) => ({
  type: "linkAccounts",
  userId,
  otherId,
  by: "staff",
  reason,
});
const exclude = (userId: string, until: number) => ({ type: "setBreak", userId, by: "staff", until, reason });
const terms = (userId: string, fields: object) => ({ type: "setTerms", userId, reason, ...fields });

/** What protects each customer once everything that waits has come into force. */
function protectionsIn(book: Book) {
  const later = (START + 5 * DAY) as never;
  return CUSTOMERS.map((userId) => {
    const { accounts, breaks } = book.persons.of(userId as never, later);
    return {
      limits: book.limits(userId as never, later),
      terms: book.terms(userId as never),
      accounts,
      breaks: breaks.map(({ by, until }) => `${by} ${until}`).toSorted(),
    };
  });
}

describe.each([9, 10])("a book of version %i that is restored to an earlier time", (version) => {
  const apply = (book: Book, command: object, at: number) =>
    book.apply({ actor: SYSTEM, ...command } as never, { index: book.index + 1, at, version } as never)
      .outcome;

  /** A number among the later commands lets so much time pass. */
  async function restoreOver(earlier: object[], later: (object | number)[], rules = {}) {
    const old = createBook();
    const opening = { openingBankroll: 1e6, welcomeBalance: 0, refuseUnsafePricing: false, version };
    apply(old, { type: "openBook", ...opening, rules: { linkAccounts: true, ...rules } }, START);
    for (const actor of CUSTOMERS.slice(0, -1)) apply(old, { type: "openAccount", actor }, START);
    for (const command of earlier) apply(old, command, START);
    const restored = await restoreBook(old.snapshot().encode());
    const read = new ProtectedLater(restored);
    let at = START;
    for (const command of later) {
      if (typeof command === "number") at += command;
      else {
        expect(apply(old, command, at).status).toBe("accepted");
        read.take({ actor: SYSTEM, ...command } as never, at);
      }
    }
    const { regained } = read;
    await using folder = await mkdtempDisposable(join(tmpdir(), "note-"));
    await writeRestoreNote(folder.path, { index: 1, protections: regained });
    const note = await readRestoreNote(folder.path, (why) => expect.fail(why));
    // A new leader begins again.
    for (let leaders = 0; leaders < 2; leaders++)
      for (const command of regainingCommands(
        () => restored,
        () => at,
        note!.protections,
      ))
        expect(apply(restored, command, at + 1_000).status).toBe("accepted");
    return { old, restored, regained };
  }

  if (version >= 10)
    it("keeps the later blocks and erasures of a site's users", async () => {
      const user = (userId: string, action: string, name?: string) => ({
        type: "setSiteUser",
        userId,
        action,
        ...(name && { name }),
      });
      const { old, restored } = await restoreOver(
        ["ann", "ben", "cy"].map((id) => user(id, "signIn", `Fan ${id}`)),
        [
          user("ann", "block"),
          user("ben", "erase"),
          user("ben", "block"),
          user("cy", "block"),
          user("cy", "unblock"),
          user("new", "block"),
        ],
        withKindDefaults({ site: { coins: "gems", stake: 100 } }),
      );
      for (const book of [old, restored])
        expect(CUSTOMERS.map((id) => siteUserOf(book, id as never))).toEqual([
          { name: "Fan ann", blocked: true },
          { name: null, blocked: true },
          { name: "Fan cy", blocked: false },
          { name: null, blocked: true },
        ]);
    });

  it.each<[string, object[], (object | number)[]]>([
    [
      "a self-exclusion, beside older limits",
      [limits("ann", { loss: { week: 500 } })],
      [limits("ann", { loss: { week: 500 }, excludedUntil: START + 90 * DAY })],
    ],
    ["lower limits", [limits("ann", { stake: { day: 900 } })], [limits("ann", { stake: { day: 100 } })]],
    [
      "the end of looser limits that waited",
      [limits("ann", { stake: { day: 100 } }), limits("ann", { stake: { day: 900 } })],
      [limits("ann", { stake: { day: 100 } })],
    ],
    [
      "a withdrawn verification, beside an older cap",
      [terms("cy", { verified: true, stakeMax: 700 })],
      [terms("cy", { verified: false })],
    ],
    [
      "the longest break of staff, also for a new customer",
      [],
      [
        { type: "openAccount", actor: "new" },
        exclude("new", START + 9 * DAY),
        exclude("new", START + 8 * DAY),
      ],
    ],
    [
      "a link, and the limits of both accounts",
      [],
      [limits("ann", { stake: { day: 100 } }), limits("ben", { loss: { day: 50 } }), link("ann", "ben")],
    ],
    [
      "the link between two accounts from which a third was parted",
      [],
      [link("ann", "ben"), link("ben", "cy"), { type: "partAccounts", userIds: ["ben"], reason }],
    ],
  ])("regains %s", async (_name, earlier, later) => {
    const { old, restored, regained } = await restoreOver(earlier, later);
    expect(regained).not.toEqual([]);
    expect(protectionsIn(restored)).toEqual(protectionsIn(old));
  });

  it.each([
    [180 * DAY, true],
    [180 * DAY - 1, undefined],
    [365 * DAY, true],
  ])("keeps whether a break of %i ms waits for the customer's return", async (length, waits) => {
    const until = START + length;
    const later = [limits("ann", { excludedUntil: until }), exclude("ben", until), DAY];
    const { old, restored } = await restoreOver([], later, { confirmLoosening: true });
    // What is left of the first would be too short, so it lasts 180 days from the restore.
    const end = length === 180 * DAY ? until + DAY + 60_000 : until;
    for (const userId of ["ann", "ben"]) {
      const breakIn = (book: Book) => book.persons.of(userId as never, book.at).breaks[0]!;
      expect([breakIn(old).waitsForReturn, breakIn(restored).waitsForReturn]).toEqual([waits, waits]);
      expect(breakIn(restored).until).toBe(end);
    }
  });

  it("regains nothing that had ended by the backup's end, and loosens nothing", async () => {
    const until = START + 9 * DAY;
    const { regained } = await restoreOver(
      [terms("cy", { stakeMax: 100 })],
      [
        exclude("ann", until),
        limits("ann", { excludedUntil: until }),
        { type: "liftBreak", userId: "ann", by: "staff", until, reason },
        limits("ben", { stake: { day: 100 } }),
        limits("ben", {}),
        2 * DAY,
        terms("cy", { stakeMax: 900, verified: true }),
      ],
    );
    expect(regained).toEqual([]);
  });

  it("tells what staff have set from what customers have", async () => {
    const { regained } = await restoreOver(
      [],
      [
        exclude("ben", START + DAY),
        terms("cy", { stakeMax: 0 }),
        limits("ann", { deposit: { week: 1_000 } }),
      ],
    );
    expect(regained.map(({ subject, detail, isByStaff }) => [subject, detail, isByStaff])).toEqual([
      ["id:ann", "deposit 10.00 a week", false],
      ["id:ben", "until 2027-03-02T12:00:00.000Z, set by staff", true],
      ["id:cy", "stakes up to 0.00", true],
    ]);
  });
});
