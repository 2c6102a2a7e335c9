// A system with one customer whose balance shows what the book has kept.
import { randomUUID } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { assertNo, waitFor } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { expect } from "vitest";
import { readRunningSystem } from "../../../src/data-folder/running-system.ts";
import { askBook } from "./ask-book.ts";

const PASSWORD = "a long enough password";

export async function newMachine(settings: Record<string, string> = {}) {
  const system = await newSystem({ settings: { QUORUMBOOK_ADMIN: `chief:${PASSWORD}`, ...settings } });
  const { folder, dataDir: data, port } = system;
  const call = async (path: string, token?: string, body?: object) => {
    const headers = { "idempotency-key": randomUUID(), ...(token && { authorization: `Bearer ${token}` }) };
    const request = { method: body ? "POST" : "GET", headers, body };
    const answer = await waitFor(`${path} is answered`, async () => {
      const one = await askBook(`${system.origin}/api/${path}`, request);
      return one.status < 500 && one;
    });
    expect(answer.status, answer.text).toBeLessThan(300);
    return answer.json as Record<string, unknown>;
  };
  const signIn = async (how: string, username: string) =>
    String((await call(`auth/${how}`, undefined, { username, password: PASSWORD }))["accessToken"]);
  let ann: string | undefined;
  let acknowledged = 0;
  return {
    folder,
    data,
    port,
    asAdmin: async (path: string) => call(path, await signIn("login", "chief")),
    /** Pays 1 in, checks that the book has each such payment once, and returns their number. */
    async deposit() {
      ann ??= await signIn("register", "ann");
      await call("deposits", ann, { amount: 1_000_000 });
      acknowledged += 1;
      const kept = Math.floor(
        Number((await call("balance?consistency=linearizable", ann))["balance"]) / 1_000_000,
      );
      assertNo("lost or doubled write", () => expect(kept, "the deposits in the book").toBe(acknowledged));
      return kept;
    },
    bookId: async () =>
      (await askBook(`${system.origin}/api/games`)).headers["book-id"] ?? expect.fail("no Book-Id"),
    processIds: () => new Set(readRunningSystem(data)?.processes.map(({ identity }) => identity?.pid)),
    asideFolders: () => readdirSync(data).filter((name) => name.includes(".aside-")),
    /** Changes one bit early in the node's log, and returns that file's path in the node's folder. */
    damage(node: string) {
      const names = readdirSync(join(data, node), { recursive: true, encoding: "utf8" });
      const name = names.find((one) => /^log.+\d/.test(one)) ?? expect.fail(`no log among ${names.join()}`);
      const bytes = readFileSync(join(data, node, name));
      bytes[200]! ^= 1;
      writeFileSync(join(data, node, name), bytes);
      return name;
    },
    command: (...words: string[]) => system.run(words),
    start: (words: string[] = [], more: Record<string, string> = {}) =>
      system.launch(["start", ...words], more),
  };
}
