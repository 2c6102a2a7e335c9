// @module-tag compatibility
// @module-tag long
// Gives the previous release and today's libraries the same calls from plain JavaScript. What worked must still work.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as core from "@quorumbook/betting-core";
import * as client from "@quorumbook/client";
import * as raft from "@quorumbook/raft-store";
import { stride } from "@quorumbook/test-support/budget";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { mismatchesWithList } from "../check-breaks.ts";
import { releasedLibrary } from "../releases.ts";
import type { Library } from "../slips.ts";
import { slipsAnsweredDifferently } from "./compare-slips.ts";

const folder = mkdtempSync(join(tmpdir(), "quorumbook-behaviour-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const FAILS = "fails";

type Store = raft.RaftStore<number, number>;
const apply = ({ command }: { command: number }) => command;
const machine = { apply, snapshot: () => ({ async *encode() {} }), restore: async () => {} };
const submit = async (store: Store) => (await store.submit(7)).result;

const STORE_CALLS: Record<string, [options: object, use?: (store: Store) => Promise<unknown>]> = {
  "a machine with only apply": [{ machine: { apply } }],
  "settings as text": [{ electionTimeoutMs: "500", join: "false" }],
  "tls: false": [{ tls: false }],
  "a Buffer as the secret": [{ secret: Buffer.alloc(32, 7) }],
  "a place for the options, as from map": [{}, async (store) => (await store.submit(7, 0 as never)).result],
  "a submitter without failed": [
    {},
    (store) =>
      new Promise((resolve) =>
        store.submitWith(7, { applied: (_: unknown, n: number) => resolve(n) } as never),
      ),
  ],
};

async function storeAnswer(
  { RaftStore }: typeof raft,
  options: object,
  use = submit as (store: Store) => unknown,
) {
  const node = { clusterId: "c", nodeId: "a", members: { a: "127.0.0.1:0" }, timeoutMs: 60_000 };
  const store = await RaftStore.open<number, number>({
    ...node,
    dataDir: mkdtempSync(`${folder}/`),
    machine,
    ...options,
  });
  try {
    return await use(store);
  } finally {
    await store.close();
  }
}

const url = "http://127.0.0.1:9000";
type Client = client.QuorumbookClient;
const rules = async ({ commands }: Client) => (await commands.rules()).ok;

const CLIENT_CALLS: Record<string, [options: object, use: (made: Client) => unknown]> = {
  "a page's location as the url": [{ url: { toString: () => url } }, rules],
  "a time-out as text": [{ timeoutMs: "5000" }, rules],
  "a key from a file": [{ key: Buffer.from("qbk_1") }, rules],
  "null as the request": [
    {},
    async ({ commands }) => (await commands.call("GET /api/rules", null as never)).ok,
  ],
  "a login without a password": [{}, async (made) => (await made.login("ann", undefined as never))?.code],
  "a deposit as text": [{ key: "qbk_1" }, async (made) => (await made.deposit("5" as never)).type],
  "null as a handler": [{}, (made) => made.follow({ onPublic() {}, onPersonal: null as never }).stop()],
};

/** Readers of what comes from outside. They refuse as a value. */
const READER_CALLS: Record<string, (library: Library) => unknown> = {
  "a number as hex": ({ fromHex }) => fromHex(7 as never),
  "a number as base64": ({ fromBase64 }) => fromBase64(7 as never),
  "no receipt and no key": async ({ verifyReceipt }) =>
    JSON.stringify(await verifyReceipt({} as never, undefined as never)),
};

/** A server that answers each read, and refuses each write as malformed. */
function stubServer(): void {
  const headers = { "content-type": "application/problem+json" };
  vi.stubGlobal("fetch", async (_: URL, { method = "GET" }: RequestInit) =>
    method === "GET"
      ? Response.json({})
      : Response.json({ code: "invalid_request" }, { status: 400, headers }),
  );
  vi.stubGlobal(
    "WebSocket",
    class extends EventTarget {
      close() {}
    },
  );
}

/** A call that fails today is a difference in any case, so that no call of the tables is in vain. */
async function differenceOf<Exports>(
  name: string,
  [released, present]: readonly [Exports, Exports],
  call: (library: Exports) => unknown,
): Promise<string[]> {
  const answerOf = (library: Exports) => (async () => call(library))().catch(() => FAILS);
  const [now, before] = [await answerOf(present), await answerOf(released)];
  const isKept = now !== FAILS && (before === FAILS || Object.is(before, now));
  return isKept ? [] : [`${name}: was ${String(before)}, is ${String(now)}`];
}

test("the book answers a command with a slip in any field as in the previous release, unless that is declared", async () => {
  const mismatches = mismatchesWithList("slips", await slipsAnsweredDifferently());
  // A quick run tries only some slips, so it cannot tell that an entry is stale.
  const isQuick = stride(2) > 1;
  expect(mismatches.filter((line) => !isQuick || line.startsWith("not declared"))).toEqual([]);
});

test("readers, stores and the client answer as in the previous release, unless that is declared", async () => {
  const cores = [await releasedLibrary<Library>("betting-core"), core] as const;
  const rafts = [await releasedLibrary<typeof raft>("raft-store"), raft] as const;
  const clients = [await releasedLibrary<typeof client>("client"), client] as const;
  const found: string[] = [];
  for (const [name, call] of Object.entries(READER_CALLS))
    found.push(...(await differenceOf(`a reader with ${name}`, cores, call)));
  vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  for (const [name, [options, use]] of Object.entries(STORE_CALLS)) {
    const call = (library: typeof raft) => storeAnswer(library, options, use);
    found.push(...(await differenceOf(`a store with ${name}`, rafts, call)));
  }
  stubServer();
  for (const [name, [options, use]] of Object.entries(CLIENT_CALLS)) {
    const call = ({ QuorumbookClient }: typeof client) => use(new QuorumbookClient({ url, ...options }));
    found.push(...(await differenceOf(`the client with ${name}`, clients, call)));
  }
  expect(mismatchesWithList("calls", found)).toEqual([]);
});
