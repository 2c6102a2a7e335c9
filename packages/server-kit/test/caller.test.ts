import { expect, it, onTestFinished, vi } from "vitest";
import { Caller } from "../src/caller.ts";

/** Each server behaves as its name says. */
function callerOf(...names: string[]) {
  const asked: string[] = [];
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal("fetch", async (url: string, { signal }: { signal: AbortSignal }) => {
    const { host, pathname, search } = new URL(url);
    asked.push(host);
    if (host === "down") throw new TypeError("fetch failed", { cause: new Error("ECONNREFUSED") });
    if (host === "hung")
      await new Promise((_, reject) => signal.addEventListener("abort", () => reject(new Error("too late"))));
    if (host === "page") return new Response("<html>");
    if (host === "well") return Response.json(pathname + search);
    return Response.json({ detail: "Not now." }, { status: host === "busy" ? 503 : 409 });
  });
  const caller = new Caller(names.map((name) => new URL(`http://${name}`)));
  return {
    asked,
    call: async (timeoutMs = 60_000) => (await caller.json("http://any/a?b", { timeoutMs })).answer,
  };
}

it("passes servers that are down or unavailable, and stays with the one that has answered", async () => {
  const { asked, call } = callerOf("down", "busy", "well");
  expect([await call(), await call()]).toEqual(["/a?b", "/a?b"]);
  expect(asked).toEqual(["down", "busy", "well", "well"]);
});

it("fails when its time is over, and sends the next call elsewhere", async () => {
  const { asked, call } = callerOf("hung", "well");
  await expect(call(1)).rejects.toThrow("http://hung gave no answer");
  await call();
  expect(asked).toEqual(["hung", "well"]);
});

it.each([
  [["down"], undefined, /no answer: fetch failed: ECONNREFUSED$/],
  [["page"], undefined, /no usable response/],
  [["down", "busy"], 503, /answered 503: Not now/],
  [["refusing", "well"], 409, /answered 409/],
])("says why a call to %j has failed", async (names, status, message) => {
  await expect(callerOf(...names).call()).rejects.toMatchObject({
    status,
    message: expect.stringMatching(message),
  });
});
