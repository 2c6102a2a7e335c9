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
    "Nothing was changed. Use the header.",
    { approval: "a.b", nextCall: "approve", advice: "Use the header." },
    /changed\. The approval is valid.*--approval a\.b$/,
  ],
  [
    "wrong_status",
    "It is settled. Send another request.",
    { gameId: 7, nextCall: "push", advice: "Send another request." },
    /settled\. To return all stakes, run quorumbook game settle 7 --push --reason TEXT$/,
  ],
])("%s (%s) gets the advice that a terminal can follow", (code, detail, facts, advice) => {
  expect(refusalOf({ status: 401, code, detail, facts }).message).toMatch(advice);
});
