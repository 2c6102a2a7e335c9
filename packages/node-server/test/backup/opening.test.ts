import { expect, test } from "vitest";
import { readOpening } from "../../src/features/house/opening.ts";

const REAL_MONEY = { QUORUMBOOK_RULES: '{"payments":"cashier"}', QUORUMBOOK_BANKROLL: "1" };

test.each([
  [REAL_MONEY, true],
  [{ ...REAL_MONEY, QUORUMBOOK_NO_BACKUP: "1" }, false],
  [{ ...REAL_MONEY, QUORUMBOOK_BACKUP_URL: "/mnt/backup" }, false],
  [{}, false],
])("with the settings %j, a new book lacks a backup: %s", (env, isLacking) => {
  const { openingFault } = readOpening(env, { secondPerson: [], staffPasskeys: false });
  expect(openingFault?.message.includes("QUORUMBOOK_NO_BACKUP=1") ?? false).toBe(isLacking);
});
