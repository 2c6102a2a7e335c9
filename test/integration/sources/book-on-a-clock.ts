// One game node in memory. Its clock and this process's `Date` move only when a test winds them.
import { testFetch } from "@quorumbook/test-support";
import { vi } from "vitest";
import { Commands, HttpClient, newKey } from "@quorumbook/client";
import { startMemoryNode } from "../../../packages/node-server/test/support/memory-node.ts";
import { runProgram } from "../../../packages/system/test/operator/support/run-program.ts";

export const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];
/** Where the clock of a node in memory begins. */
export const BEGIN = Date.parse("2026-11-22T12:00:00Z");

export async function bookOnAClock(options: Parameters<typeof startMemoryNode>[0] = {}) {
  const node = await startMemoryNode({ rules: {}, ...options });
  vi.useFakeTimers({ toFake: ["Date"], now: BEGIN });
  const url = `http://127.0.0.1:${await node.port()}`;
  const commandsOf = (user: string, role: string) => {
    const http = new HttpClient({
      // The client sends its own index, and the only node has every write.
      fetch: (path, init) => testFetch(url + path, { ...init, mayLag: true }),
      token: () => node.token(user, role),
      renew: async () => false,
      wait: async () => undefined,
      random: Math.random,
    });
    return new Commands(http, newKey);
  };
  const commands = commandsOf("admin", "admin");
  return {
    node,
    url,
    commands,
    commandsOf,
    advance(ms: number) {
      node.advance(ms);
      vi.setSystemTime(Date.now() + ms);
    },
    /** Runs the command line as an admin. */
    async run(words: string[], env: Record<string, string> = {}, admin = "admin") {
      return runProgram(words, {
        QUORUMBOOK_URL: url,
        QUORUMBOOK_TOKEN: await node.token(admin, "admin"),
        ...env,
      });
    },
    /** The fixture with all its markets. */
    async fixture(filter: { ref?: string; q?: string }) {
      const listed = await commands.fixtures(filter);
      const detail = await commands.fixture((listed.ok && listed.value.items.at(-1)?.id) || 1e9);
      if (!detail.ok) throw new Error(`no fixture for ${JSON.stringify(filter)}`);
      return detail.value;
    },
    async [Symbol.asyncDispose]() {
      vi.useRealTimers();
      await node.close();
    },
  };
}
