import { expect, test } from "vitest";
import { ChangesRefused, followChanges, HttpClient } from "../src/index.ts";

const page = (nextCursor: string, hasMore: boolean) => Response.json({ items: [], nextCursor, hasMore });
const refusal = (status: number, code: string) =>
  Response.json({ code, detail: code }, { status, headers: { "content-type": "application/problem+json" } });

/** A book that gives these answers in turn, and then hangs. */
function bookWith(...answers: (Response | Error)[]) {
  const asked: string[] = [];
  const http = new HttpClient({
    async fetch(path, { signal }) {
      asked.push(path.replace("/api/admin/changes?limit=1000&", ""));
      const answer =
        answers.shift() ??
        (await new Promise<Error>((resolve) =>
          signal!.addEventListener("abort", () => resolve(new Error("aborted"))),
        ));
      if (answer instanceof Error) throw answer;
      return answer;
    },
    token: async () => "key",
    renew: async () => false,
    wait: async () => undefined,
    random: () => 0,
  });
  return { http, asked };
}

test("repeats a request from the same cursor while the book is away, and ends at the newest item", async () => {
  const { http, asked } = bookWith(
    page("a", true),
    new Error("down"),
    page("b", true),
    refusal(503, "no_leader"),
    page("c", false),
  );
  const troubles: string[] = [];
  const pages = await Array.fromAsync(
    followChanges(http, { once: true, onTrouble: ({ code }) => void troubles.push(code) }),
  );
  expect(pages.map(({ nextCursor }) => nextCursor)).toEqual(["a", "b", "c"]);
  expect(asked.map((query) => new URLSearchParams(query).get("cursor"))).toEqual([null, "a", "a", "b", "b"]);
  expect(troubles).toEqual(["network_failed", "no_leader"]);
});

test("turns now into a cursor before it waits, and a signal ends the wait", async () => {
  const { http, asked } = bookWith(page("a", false));
  const stop = new AbortController();
  const pages = Array.fromAsync(followChanges(http, { cursor: "now", signal: stop.signal }));
  await expect.poll(() => asked).toEqual(["wait=0&cursor=now", "wait=4&cursor=a"]);
  stop.abort();
  expect(await pages).toHaveLength(1);
});

test.each([
  refusal(409, "cursor_outdated"),
  refusal(403, "forbidden"),
  new Response("Not here", { status: 404 }),
])("throws where a repeat would not help: $status", async (answer) => {
  await expect(Array.fromAsync(followChanges(bookWith(answer).http))).rejects.toThrow(ChangesRefused);
});
