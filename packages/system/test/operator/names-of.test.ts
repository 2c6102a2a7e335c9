import { HttpClient } from "@quorumbook/client";
import { expect, it, vi } from "vitest";
import { namesOf } from "../../src/operator/desk/names-of.ts";

const FOUND = { status: 200, items: [{ id: "7", username: "ann" }] };
const DOWN = { status: 503, code: "overloaded", detail: "auth-server is down" };
const EXPIRED = { status: 401, code: "unauthenticated", detail: "the token has expired" };

it.each([
  ["a table shows the name", FOUND, false, "ann", 1],
  ["--json asks for no names", FOUND, true, "id:7", 0],
  ["a table does not wait for auth-server to return", DOWN, false, "id:7", 1],
  ["a login that cannot be renewed does not fail the command", EXPIRED, false, "id:7", 1],
])("%s", async (_, body, printsJson, shown, requests) => {
  const fetch = vi.fn(() => Promise.resolve(Response.json(body, { status: body.status })));
  const http = new HttpClient({
    fetch,
    token: () => Promise.resolve("token"),
    renew: () => Promise.reject(new Error("no login")),
    wait: () => Promise.resolve(),
    random: () => 0,
  });
  const nameOf = await namesOf({ http, printsJson }, [{ userId: "7" }]);
  expect(nameOf("7")).toBe(shown);
  expect(fetch).toHaveBeenCalledTimes(requests);
});
