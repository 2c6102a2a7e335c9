import { expect, test } from "vitest";
import { refusalOf } from "../src/operator/online/refused.ts";

test.each([
  ["second_factor_required", "Send the login again.", {}, /has a passkey.*login$/],
  [
    "forbidden",
    "The role bettor may not do this.",
    { role: "bettor" },
    /need a passkey.*login\n.*--passkeys off/,
  ],
  ["forbidden", "The scope bets may not do this.", { role: "bettor", scope: "bets" }, /may not do this\.$/],
  ["unauthenticated", "Send a valid access token.", {}, /login, or set QUORUMBOOK_TOKEN/],
  [
    "unauthenticated",
    "This key ended at noon. Create a new one.",
    { keyEndedAt: "2027-01-01T12:00:00Z" },
    /Create a new one\.$/,
  ],
  ["unauthenticated", "Send a valid access token: Authorization: Bearer …", {}, /^unauthenticated: Run /],
  [
    "forbidden",
    'A key with the scope "read" may not POST /api/games.',
    { scope: "read" },
    /may not POST \/api\/games\.$/,
  ],
  [
    "second_person_required",
    "Nothing was changed. Another admin must send this request within 15 minutes, with `approval` in the header Book-Approval.",
    { approval: "a.b" },
    /changed\. The approval is valid.*--approval a\.b$/,
  ],
])("%s (%s) gets the advice that a terminal can follow", (code, detail, facts, advice) => {
  expect(refusalOf({ status: 401, code, detail, facts }).message).toMatch(advice);
});
