// @module-tag feature
// The gateway, nginx and the client each decide which writes to send again. These tests compare that with the contracts.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as auth from "@quorumbook/auth-server";
import { QuorumbookClient } from "@quorumbook/client";
import { kindOf } from "@quorumbook/entry-point";
import * as node from "@quorumbook/node-server";
import { projectRoot } from "@quorumbook/system/command";
import { expect, it, onTestFinished, vi } from "vitest";

const KEY = "a-key-of-a-test";
const WRITES = [
  ...node.ROUTE_LIST.flatMap((routes) => Object.entries<node.Route>(routes)).map(
    ([name, route]) => [name, node.repeatOf(route)] as const,
  ),
  ...auth.ROUTE_LIST.flatMap((routes) => Object.entries<auth.Route>(routes)).map(
    ([name, route]) => [name, auth.repeatOf(route)] as const,
  ),
].flatMap(([name, repeat]) => {
  const [method = "", path = ""] = name.replaceAll(/:\w+/g, "1").split(" ");
  return repeat === undefined ? [] : [{ name, method, path, is: repeat.is }];
});
type Write = (typeof WRITES)[number];

const namesOf = (test: (write: Write) => boolean): string[] => WRITES.filter(test).map(({ name }) => name);

function gatewayCopies({ method, path }: Write, key: string | undefined, query = ""): boolean {
  return kindOf({ method, url: path + query, header: () => key } as never) !== "once";
}

const NGINX = readFileSync(join(projectRoot, "deploy/nginx/quorumbook.conf.template"), "utf8");
const NGINX_KINDS = [...(/\$quorumbook_kind \{.*?\n\}/s.exec(NGINX)?.[0] ?? "").matchAll(/"~(.+)" (\w+);/g)];

/** Only the location of the game nodes acts on `keyed`. Nginx repeats a PUT or a DELETE by itself, unless it is `once`. */
function nginxCopies({ method, path }: Write, key = ""): boolean {
  const kind = NGINX_KINDS.find(([, pattern = ""]) =>
    new RegExp(pattern).test(`${method} ${path} ${key}`),
  )?.[2];
  if (method === "PUT" || method === "DELETE") return kind !== "once";
  return kind === "keyed" ? !path.startsWith("/api/auth/") : kind !== undefined && kind !== "long";
}

/** Nodes of release 0.9.0 and before are still behind a new proxy during an upgrade, and they ignore some keys. */
const isOnceInOldGateway = ({ name }: Write) => /^\w+ \/api\/(?:auth\/|cluster\/|fixtures$)/.test(name);
const isOnceInOldNginx = (write: Write) =>
  isOnceInOldGateway(write) || write.method !== "POST" || write.path.endsWith("/reconcile");

it("the gateway copies a write only if its contract allows that, it has a key, and release 0.9.0 copied it too", () => {
  const allowed = namesOf((write) => write.is !== "unsafe" && !isOnceInOldGateway(write));
  expect(allowed).toContain("POST /api/bets");
  expect(namesOf((write) => gatewayCopies(write, KEY))).toEqual(allowed);
  expect(namesOf((write) => gatewayCopies(write, KEY, "?dryRun=false"))).toEqual(allowed);
  expect(namesOf((write) => gatewayCopies(write, undefined))).toEqual([]);
});

it("so does nginx", () => {
  const allowed = namesOf((write) => write.is !== "unsafe" && !isOnceInOldNginx(write));
  expect(allowed).toContain("POST /api/bets");
  expect(namesOf((write) => nginxCopies(write, KEY))).toEqual(allowed);
  expect(namesOf((write) => nginxCopies(write))).toEqual([]);
});

it("after a lost response, the client retries every write of a node, and believes the book's refusal unless it is unsafe", async () => {
  const seen = new Set<string | null>();
  const retried = new Set<string | null>();
  vi.stubGlobal("fetch", async (_: URL, { headers }: RequestInit) => {
    const key = new Headers(headers).get("idempotency-key");
    if (!seen.has(key) && seen.add(key)) return new Response("Bad gateway", { status: 502 });
    retried.add(key);
    const byBook = { "content-type": "application/problem+json", "book-command-index": "7" };
    return Response.json({ code: "not_found" }, { status: 404, headers: byBook });
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  const client = new QuorumbookClient({ url: "http://127.0.0.1:1", key: `qbk_${"k".repeat(43)}` });
  const write = ({ name }: Write) =>
    client.write(name as never, { params: { id: 1, name: "one", key: KEY }, body: {} } as never);
  const decisions = await Promise.all(WRITES.map(write));
  const decisionOf = (each: Write) => decisions[WRITES.indexOf(each)]!;
  expect(namesOf((each) => retried.has(decisionOf(each).key))).toEqual(
    namesOf(({ path }) => !path.startsWith("/api/auth/")),
  );
  expect(namesOf((each) => decisionOf(each).type === "undecided")).toEqual(
    namesOf(({ is }) => is === "unsafe"),
  );
});
