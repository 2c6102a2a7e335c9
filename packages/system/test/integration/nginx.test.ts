import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { join } from "node:path";
import { assertNo, newFolder, waitFor } from "@quorumbook/test-support";
import { describe, expect, it } from "vitest";
import { httpJson } from "../../src/lib/http-json.ts";
import { findNginx, Nginx, requireNginx } from "../../src/nginx/nginx.ts";
import { describeEntryPoint, from, systemBehind } from "./entry-point-contract.ts";

const path = process.env["PATH"] ?? "";
const pidFile = join(newFolder(), "nginx.json");

function workers(): string[] {
  const { pid } = JSON.parse(readFileSync(pidFile, "utf8")) as { pid: number };
  return readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/g) ?? [];
}

function hasRetired(worker: string): boolean {
  const title = `/proc/${worker}/cmdline`;
  return !existsSync(title) || readFileSync(title, "utf8").includes("is shutting down");
}

async function open(settings: Parameters<typeof Nginx.open>[0]) {
  const nginx = await Nginx.open(settings, path, pidFile);
  return {
    port: settings.port,
    async setNodes(nodes: typeof settings.nodes) {
      const old = workers();
      await nginx.setNodes(nodes);
      // For at least 100 ms, the old workers take connections next to the new ones.
      await waitFor("the old workers take no connections", () => old.every(hasRetired));
    },
    close: () => nginx.close(),
  };
}

describe.skipIf(findNginx(path) === undefined)("with nginx on this machine", () => {
  describeEntryPoint("nginx", open);

  describe("nginx's choice of nodes", () => {
    it("asks another node for a read that one cannot answer at the moment", async () => {
      const { a, b, url } = await systemBehind(open);
      a.handler = (_, response) => {
        response.writeHead(503, { "content-type": "application/problem+json" });
        response.end('{"code":"replica_behind"}');
      };
      for (let i = 0; i < 4; i += 1) expect(from(await httpJson(`${url}/api/games`))).toBe("b");
      expect(b.seen).toHaveLength(4);
    });

    it("lets one node wait for news of the list of changes, and asks no other", async () => {
      const { a, b, url } = await systemBehind(open);
      a.handler = (_, response) => void setTimeout(() => response.end("{}"), 1_200);
      b.handler = a.handler;
      expect((await httpJson(`${url}/api/admin/changes?wait=4`)).status).toBe(200);
      expect([...a.seen, ...b.seen]).toHaveLength(1);
    });

    it("passes on a node's refusal of a write, without trying another node", async () => {
      const { a, b, url } = await systemBehind(open);
      a.handler = (_, response) => {
        response.writeHead(503, { "content-type": "application/problem+json", "retry-after": "1" });
        response.end('{"code":"no_leader"}');
      };
      b.handler = a.handler;
      const answer = await httpJson(`${url}/api/bets`, { method: "POST", body: {} });
      expect([answer.status, answer.json]).toEqual([503, { code: "no_leader" }]);
      expect([...a.seen, ...b.seen]).toEqual(["POST /api/bets"]);
    });

    it.each([
      "/%6Detrics",
      "/%256detrics",
      "/metrics%20",
      "/METRICS",
      "/metrics;x=1",
      "/./metrics",
      "/api/../metrics",
      "/api/%2e%2e/metrics",
      "/api/..%2fmetrics",
      "/api/auth/%2e%2e/games",
      "/%5cmetrics",
      "/api//games",
      "/%ff/../metrics",
      "/metrics%00",
      "/%",
    ])("sends %s nowhere", async (target) => {
      const { a, b, auth, gateway } = await systemBehind(open);
      // Send the raw path, because a URL would be normalised.
      const asked = request({ host: "127.0.0.1", port: gateway.port, path: target }).end();
      const [answer] = (await once(asked, "response")) as [IncomingMessage];
      answer.resume();
      assertNo("wrongly granted access", () => expect([...a.seen, ...b.seen, ...auth.seen]).toEqual([]));
      expect([400, 404]).toContain(answer.statusCode);
    });
  });
});

describe("without nginx", () => {
  it("says how to get it, or to do without", () => {
    expect(() => requireNginx("/nowhere:/at/all", [])).toThrow(/apt-get install nginx.*--nginx/);
  });
});
