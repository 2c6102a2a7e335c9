import { EventEmitter } from "node:events";
import type { IncomingMessage } from "node:http";
import { describe, expect, it } from "vitest";
import type { Incoming } from "../src/exchange.ts";
import { GuestAnswers } from "../src/guest-answers.ts";
import { OF_THE_BOOK, ofTheSite } from "../src/sharing.ts";

type Fields = Record<string, string | undefined>;

function asking(headers: Fields = {}, url = "/api/games", method = "GET"): Incoming {
  return { method, url, rawHeaders: [], peer: "192.0.2.1", header: (name) => headers[name] };
}

function guests(sharing = OF_THE_BOOK) {
  const clock = { now: 0 };
  const answers = new GuestAnswers(sharing, () => clock.now);
  /** Sends a request to a node. @returns the function with which the node answers */
  const ask =
    (incoming = asking(), keep = answers.keeperOf(incoming)) =>
    (body: string, more: Fields = {}, statusCode = 200, beforeEnd?: () => void) => {
      const shared = { etag: 'W/"a"', vary: "accept-encoding", "book-index": "7", "book-id": "ours" };
      const headers = { ...shared, "content-length": `${body.length}`, "x-request-id": "first", ...more };
      const rawHeaders = Object.entries(headers).flat();
      const message = Object.assign(new EventEmitter(), { statusCode, headers, rawHeaders });
      keep?.(message as unknown as IncomingMessage);
      message.emit("data", Buffer.from(body));
      beforeEnd?.();
      message.emit("end");
    };
  const read = (incoming = asking()) => answers.answerTo(incoming, "second")?.body;
  return { clock, answers, ask, read };
}

describe("a kept answer", () => {
  it("has its own index, and the id of the request that gets it", () => {
    const { ask, answers } = guests();
    ask()("list");
    expect(answers.answerTo(asking(), "second")?.lines.match(/(book-index|x-request-id).*/g)).toEqual([
      "book-index: 7",
      "x-request-id: second",
    ]);
  });

  it("is renewed by one request after 250 ms, and ends after 500 ms", () => {
    const { ask, read, clock } = guests();
    ask()("old");
    const at = (now: number) => (clock.now = now) && read();
    expect([249, 250, 250, 499, 500].map(at)).toEqual(["old", undefined, "old", "old", undefined]);
    ask()("new");
    expect([749, 750].map(at)).toEqual(["new", undefined]);
  });

  it("ages while its first client reads it, so a slow client leaves no old odds for others", () => {
    const { ask, read, clock } = guests();
    ask()("old", {}, 200, () => (clock.now = 60_000));
    expect(read()).toBeUndefined();
    ask()("slow", {}, 200, () => {
      clock.now += 600;
      ask()("new");
    });
    expect(read()).toBe("new");
  });

  it("does not give way to the older answer of a node that is behind, until it has ended", () => {
    const { ask, read, clock } = guests();
    ask()("new");
    ask()("behind", { "book-index": "6" });
    expect(read()).toBe("new");
    ask()("restored", { "book-index": "5", "book-id": "another" });
    expect(read()).toBe("restored");
    clock.now = 500;
    ask()("behind", { "book-index": "4", "book-id": "another" });
    expect(read()).toBe("behind");
  });

  it.each<[Fields, boolean]>([
    [{ "book-min-index": "7", "book-id": "ours" }, true],
    [{ "book-min-index": "8" }, false],
    [{ "book-min-index": "" }, false],
    [{ "book-min-index": "0x1" }, false],
    [{ "book-id": "another" }, false],
    [{ authorization: "Bearer a" }, false],
    [{ "if-none-match": 'W/"a"' }, false],
    [{ "accept-encoding": "br" }, false],
  ])("is for a request with %j: %s", (headers, isUsed) => {
    const { ask, read } = guests();
    ask()("list");
    expect(read(asking(headers))).toBe(isUsed ? "list" : undefined);
  });

  it("is for GET of its own address alone", () => {
    const { ask, read } = guests();
    ask()("list");
    expect([read(asking({}, "/api/games?a")), read(asking({}, "/api/games", "POST"))]).toEqual([
      undefined,
      undefined,
    ]);
  });

  it("ends with a write, also with one that overtook its request", () => {
    const { ask, read, answers } = guests();
    ask()("before");
    answers.onWrite();
    expect(read()).toBeUndefined();
    const answer = ask();
    answers.onWrite();
    answer("overtaken");
    expect(read()).toBeUndefined();
  });

  it.each([
    [30, 0],
    [100, 0.9],
  ])("with %i readers a second, each after a write, serves a share of %f", (perSecond, share) => {
    const { ask, read, answers, clock } = guests();
    let served = 0;
    for (let count = 0; count < 5 * perSecond; count += 1) {
      clock.now += 1_000 / perSecond;
      answers.onWrite();
      if (read() === undefined) ask()("list");
      else served += 1;
    }
    expect(served / (5 * perSecond)).toBeCloseTo(share, share === 0 ? 5 : 1);
  });
});

it.each<[string, Incoming, Fields, number?]>([
  ["was asked for with a token", asking({ authorization: "Bearer a" }), {}],
  ["was asked for without the encoding in its key", asking({ connection: "accept-encoding" }), {}],
  ["is linearizable", asking({}, "/api/games?limit=1&consistency=linearizable"), {}],
  ["is linearizable, with an escape", asking({}, "/api/games?%63onsistency=linearizable"), {}],
  ["has no ETag", asking(), { etag: undefined }],
  ["has no index", asking(), { "book-index": undefined }],
  ["has no length", asking(), { "content-length": undefined }],
  ["depends on another header", asking(), { vary: "cookie" }],
  ["sets a cookie", asking(), { "set-cookie": "a=b" }],
  ["is a refusal", asking(), {}, 429],
])("an answer is not kept if it %s", (_name, incoming, headers, status) => {
  const { ask, read } = guests();
  ask(incoming)("list", headers, status);
  expect(read(asking({}, incoming.url))).toBeUndefined();
});

it("all answers together stay below 8 MiB, and old ones make room", () => {
  const { ask, read, clock } = guests();
  const pages = Array.from({ length: 10 }, (_, page) => asking({}, `/api/games?page=${page}`));
  for (const page of pages) ask(page)("x".repeat(1_000_000));
  expect(pages.filter((page) => read(page) !== undefined)).toHaveLength(8);
  clock.now = 500;
  ask(pages[9])("x".repeat(1_000_000));
  expect(read(pages[9])).toHaveLength(1_000_000);
});

describe("guests who need a newer answer", () => {
  const newer = asking({ "book-min-index": "8" });
  function afterReaders(count: number) {
    const scene = guests();
    scene.ask()("old");
    for (let reader = 0; reader < count; reader += 1) scene.read();
    return scene;
  }

  it("wait for the first of their crowd, and get its answer", () => {
    const { answers, ask, read } = afterReaders(20);
    const seen: unknown[] = [];
    const waits = [1, 2, 3].map(() => answers.holdsBack(newer, () => seen.push(read(newer))));
    expect([waits, seen]).toEqual([[false, true, true], []]);
    ask(newer)("new", { "book-index": "8" });
    expect(seen).toEqual(["new", "new"]);
  });

  it("go on by themselves if the first gets no answer", async () => {
    const { answers } = afterReaders(20);
    answers.holdsBack(newer, () => undefined);
    await new Promise<void>((resume) => expect(answers.holdsBack(newer, resume)).toBe(true));
    expect(answers.holdsBack(newer, () => undefined)).toBe(false);
  });

  it.each([
    ["they are few", 5, newer],
    ["they have a token", 20, asking({ authorization: "Bearer t" })],
  ])("do not wait if %s", (_, readers, incoming) => {
    const { answers } = afterReaders(readers);
    expect([1, 2].map(() => answers.holdsBack(incoming, () => undefined))).toEqual([false, false]);
  });
});

it("an answer from a stream is kept too, without the id of its request", () => {
  const { answers } = guests();
  const lines = 'etag: W/"a"\r\nvary: accept-encoding\r\nbook-index: 7\r\ncontent-length: 4\r\n';
  answers.keeperOf(asking())?.({ status: 200, lines: `x-request-id: first\r\n${lines}`, body: "list" });
  expect(answers.answerTo(asking({ "book-min-index": "7" }), "second")).toEqual({
    status: 200,
    lines: `${lines}x-request-id: second\r\n`,
    body: "list",
  });
});

describe("the page", () => {
  const MARKED = { "quorumbook-shared": "1" };
  const ofSite = () => guests(ofTheSite((incoming) => incoming.header("protocol") ?? "http"));

  it.each<[Fields, number, boolean]>([
    [MARKED, 200, true],
    [{ ...MARKED, "content-length": undefined }, 304, true],
    [MARKED, 503, false],
    [{}, 200, false],
  ])("with %j and the status %i is kept for a crowd: %s", (headers, status, isKept) => {
    const { ask, read } = ofSite();
    ask()("page", headers, status);
    const seen = Array.from({ length: 20 }, () => read());
    expect([seen[0], seen.at(-1)]).toEqual([undefined, isKept ? "page" : undefined]);
  });

  it.each(["host", "protocol", "accept-encoding", "if-none-match", "if-modified-since", "authorization"])(
    "is not given to a request with another %s",
    (name) => {
      const { ask, read } = ofSite();
      ask()("page", MARKED);
      for (let reader = 0; reader < 20; reader += 1) read();
      expect([read(), read(asking({ [name]: "other" }))]).toEqual(["page", undefined]);
    },
  );
});
