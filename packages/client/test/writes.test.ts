import { afterEach, expect, test, vi } from "vitest";
import { QuorumbookClient } from "../src/index.ts";

const key = "stored-key-1";
const client = () => new QuorumbookClient({ url: "http://book", key: "qbk_1" });

afterEach(() => void vi.unstubAllGlobals());

/** Gives these responses, and then accepts. */
function serve(...responses: (Response | Error)[]): Request[] {
  const requests: Request[] = [];
  vi.stubGlobal("fetch", async (address: URL, init: RequestInit) => {
    requests.push(new Request(address, init));
    const response = responses.shift() ?? Response.json({});
    return response instanceof Error ? Promise.reject(response) : response;
  });
  return requests;
}

test("each short form sends the key that it is given, and returns it", async () => {
  const requests = serve();
  const decisions = [
    await client().placeBet({} as never, { key }),
    await client().placeMultiple({} as never, { key }),
    await client().deposit(5, { key }),
    await client().withdraw(5, { key }),
  ];
  expect(decisions).toMatchObject(Array.from({ length: 4 }, () => ({ type: "accepted", key })));
  expect(requests.map(({ headers }) => headers.get("idempotency-key"))).toEqual([key, key, key, key]);
});

test("a key in the wrong place is refused, and nothing is sent", async () => {
  const [requests, body] = [serve(), { amount: 5 }];
  for (const decision of [
    await client().deposit(5, { idempotencyKey: key } as never),
    await client().deposit(5, key as never),
    await client().write("POST /api/deposits", { body }, key as never),
    await client().write("POST /api/deposits", { body, key } as never),
  ])
    expect(decision).toMatchObject({ type: "refused", problem: { detail: expect.stringContaining("key") } });
  expect(requests).toEqual([]);
});

test("a key that no header can hold is refused at once, also by the named requests", async () => {
  const requests = serve();
  const refusal = { problem: { code: "invalid_request", detail: expect.stringContaining("key") } };
  for (const answer of [
    await client().deposit(5, { key: "order…1234" }),
    await client().commands.deposit(5, { key } as never),
    await client().http.post("/api/deposits", { idempotencyKey: key } as never),
  ])
    expect(answer).toMatchObject(refusal);
  expect(requests).toEqual([]);
});

test.each([301, 302, 303] as const)(
  "a write that meets a %d is refused with the new address",
  async (status) => {
    const moved = () => Response.redirect("https://new/api/deposits", status);
    const requests = serve(moved(), moved(), new Error("reset"), moved());
    const problem = { code: "redirected", detail: expect.stringContaining("https://new/api/deposits") };
    expect(await client().deposit(5)).toMatchObject({ type: "refused", problem });
    expect(await client().login("ann", "a password")).toMatchObject(problem);
    expect(await client().deposit(5)).toMatchObject({ type: "undecided", problem });
    expect(requests.map(({ redirect }) => redirect)).toEqual(Array(4).fill("manual"));
  },
);

test("a 308 keeps the write, but gives the credentials to no other origin", async () => {
  const requests = serve(Response.redirect("http://book/v2", 308), Response.redirect("http://other/", 307));
  expect((await client().deposit(5)).type).toBe("accepted");
  expect(requests.map(({ method, headers }) => [method, headers.has("authorization")])).toEqual([
    ["POST", true],
    ["POST", true],
    ["POST", false],
  ]);
  expect(await requests[2]!.json()).toEqual({ amount: 5 });
});
