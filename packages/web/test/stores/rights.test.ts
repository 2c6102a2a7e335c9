import type { Commands } from "@quorumbook/client";
import { expect, test } from "vitest";
import { Rights } from "../../src/stores/rights.ts";

const [VOID, USERS] = ["POST /api/games/:id/void", "GET /api/auth/users"] as const;

/** Each server lists these routes, or fails with this status. */
function servers(book: string[] | number, accounts: string[] | number): Pick<Commands, "call"> {
  const call = async (route: string) => {
    const routes = route === "GET /api/rights" ? book : accounts;
    return typeof routes === "number"
      ? { ok: false, problem: { status: routes } }
      : { ok: true, value: { routes } };
  };
  return { call } as Pick<Commands, "call">;
}

test("staff are offered nothing before the servers answer, and then what each lists", async () => {
  const rights = new Rights("trader");
  expect([rights.may(VOID), rights.wasAsked]).toEqual([false, false]);
  expect(await rights.read(servers([VOID], []))).toBe(true);
  expect([rights.may(VOID), rights.may(USERS), rights.wasAsked]).toEqual([true, false, true]);
});

test("a server that is down takes no right away, and is asked again", async () => {
  const rights = new Rights("support");
  await rights.read(servers([], [USERS]));
  expect(await rights.read(servers([], 503))).toBe(false);
  expect(rights.may(USERS)).toBe(true);
});

test("an admin keeps their screens while a node is down, and loses what a server denies", async () => {
  const rights = new Rights("admin");
  expect(await rights.read(servers(503, []))).toBe(false);
  expect([rights.may(VOID), rights.may(USERS)]).toEqual([true, false]);
});
