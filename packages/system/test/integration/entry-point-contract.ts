// The contract of an entry point. It runs against the built-in gateway and nginx, with stand-ins as servers.
import { once } from "node:events";
import {
  Agent,
  createServer,
  type IncomingMessage,
  request,
  type Server,
  type ServerResponse,
} from "node:http";
import { type AddressInfo, connect } from "node:net";
import { gzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import type { GatewaySettings } from "@quorumbook/entry-point";
import { httpJson } from "../../src/lib/http-json.ts";
import {
  assertDenied,
  assertNo,
  freePort,
  statusesAfterBody,
  testFetch,
  waitFor,
} from "@quorumbook/test-support";

type Handler = (request: IncomingMessage, response: ServerResponse) => void;

/** A server behind the gateway that counts what it gets and answers as the test says. */
class Upstream {
  readonly seen: string[] = [];
  bodyBytes = 0;
  ready = true;
  /** The body of its 503 while it is not ready. */
  status = "starting";
  /** Like a process under SIGSTOP: it accepts connections but never responds. */
  stopped = false;
  handler: Handler = (incoming, response) => {
    response.writeHead(200, { "content-type": "application/json", "book-index": "7" });
    response.end(JSON.stringify({ from: this.name, url: incoming.url, headers: incoming.headers }));
  };
  readonly name: string;
  readonly server: Server;

  constructor(name: string) {
    this.name = name;
    this.server = createServer((incoming, response) => {
      if (this.stopped) return;
      if (incoming.url === "/readyz") {
        response.statusCode = this.ready ? 200 : 503;
        response.end(JSON.stringify({ status: this.ready ? "ready" : this.status }));
        return;
      }
      incoming.on("data", (chunk: Buffer) => (this.bodyBytes += chunk.length));
      incoming.once("end", () => {
        this.seen.push(`${incoming.method} ${incoming.url}`);
        this.handler(incoming, response);
      });
    });
  }

  get address() {
    return { host: "127.0.0.1", port: (this.server.address() as AddressInfo).port };
  }

  async listen(): Promise<this> {
    this.server.listen(0, "127.0.0.1");
    await once(this.server, "listening");
    return this;
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }
}

const KEYED = { method: "POST", body: {}, headers: { "idempotency-key": "0123456789" } };
const WRITES = ["POST", "PUT", "PATCH", "DELETE"];

/** An entry point that listens. */
export interface EntryPoint {
  readonly port: number;
  setNodes(nodes: GatewaySettings["nodes"]): Promise<void>;
  close(): Promise<void>;
}

/** Two nodes and an auth-server with the entry point in front of them, until the test ends. */
export async function systemBehind(
  open: (settings: GatewaySettings) => Promise<EntryPoint>,
  settings: Partial<GatewaySettings> = {},
) {
  const [a, b, auth] = await Promise.all([
    new Upstream("a").listen(),
    new Upstream("b").listen(),
    new Upstream("auth").listen(),
  ]);
  const gateway = await open({
    host: "127.0.0.1",
    port: await freePort(),
    auth: auth.address,
    nodes: [a.address, b.address],
    demo: undefined,
    balancers: [],
    silentMs: 500,
    ...settings,
  });
  onTestFinished(() => a.close());
  onTestFinished(() => b.close());
  onTestFinished(() => auth.close());
  onTestFinished(() => gateway.close());
  return { a, b, auth, gateway, url: `http://127.0.0.1:${gateway.port}` };
}

/** A write without a key would be done twice if it reached the servers twice. */
function expectNoRepeat(...servers: readonly Upstream[]): void {
  const requests = servers.flatMap(({ seen }) => seen);
  assertNo("lost or doubled write", () => expect(requests).toEqual([...new Set(requests)]));
}

export function from(answer: { json: unknown }): string {
  return (answer.json as { from: string }).from;
}

export function describeEntryPoint(
  name: string,
  open: (settings: GatewaySettings) => Promise<EntryPoint>,
): void {
  const system = () => systemBehind(open);
  describe(name, () => {
    it("gives each request an id that the server and the client see", async () => {
      const { url } = await system();
      const named = await httpJson(`${url}/api/games`, { headers: { "x-request-id": "mine-1" } });
      expect(named.headers["x-request-id"]).toBe("mine-1");
      expect((named.json as { headers: object }).headers).toMatchObject({ "x-request-id": "mine-1" });
      const nameless = await httpJson(`${url}/api/games`, { headers: { "x-request-id": "no good" } });
      const id = nameless.headers["x-request-id"];
      expect(id).toMatch(/^[0-9a-f-]{32,36}$/);
      expect((nameless.json as { headers: object }).headers).toMatchObject({ "x-request-id": id });
      expect((await httpJson(`${url}/metrics`)).headers["x-request-id"]).toMatch(/^[0-9a-f-]{32,36}$/);
    });

    it("sends /api to the ready nodes in turn, and /api/auth and pages to auth-server", async () => {
      const { url } = await system();
      const first = from(await httpJson(`${url}/api/games`));
      const second = from(await httpJson(`${url}/api/games`));
      expect([first, second].toSorted()).toEqual(["a", "b"]);
      expect(from(await httpJson(`${url}/api/auth/me`))).toBe("auth");
      expect(from(await httpJson(`${url}/games/12`))).toBe("auth");
    });

    it("switches to a new list of nodes, and lets running requests finish", async () => {
      const { a, b, gateway, url } = await system();
      const c = await new Upstream("c").listen();
      onTestFinished(() => c.close());
      const answerNow = Promise.withResolvers<void>();
      const arrived = Promise.withResolvers<true>();
      a.handler = (_, response) => {
        arrived.resolve(true);
        void answerNow.promise.then(() => response.end('{"from":"a"}'));
      };
      // A write, so that it is not retried on another node.
      const write = () => httpJson(`${url}/api/bets`, { method: "POST", body: {} });
      let underWay = write();
      for (let asked = 0; asked < 100; asked += 1) {
        const answered = await Promise.race([underWay, arrived.promise]);
        if (answered === true) break;
        underWay = write();
      }
      await gateway.setNodes([b.address, c.address]);
      const names = new Set<string>();
      await waitFor(async () => {
        names.add(from(await httpJson(`${url}/api/games`)));
        return names.has("b") && names.has("c");
      });
      const before = a.seen.length;
      for (let i = 0; i < 6; i += 1) await httpJson(`${url}/api/games`);
      expect(a.seen).toHaveLength(before);
      answerNow.resolve();
      expect((await underWay).text).toContain('"a"');
    });

    it("passes headers and bodies on both ways, and sets the client's address itself", async () => {
      const { a, b, url } = await system();
      const echo: Handler = (incoming, response) => {
        response.writeHead(201, { "content-type": "application/json", "book-command-index": "12" });
        response.end(JSON.stringify({ headers: incoming.headers }));
      };
      a.handler = echo;
      b.handler = echo;
      const answer = await httpJson(`${url}/api/bets`, {
        method: "POST",
        body: { stake: 100 },
        headers: { "idempotency-key": "0123456789", "x-forwarded-for": "6.6.6.6", forwarded: "for=6.6.6.6" },
      });
      expect(answer.status).toBe(201);
      expect(answer.headers["book-command-index"]).toBe("12");
      const { headers } = answer.json as { headers: Record<string, string> };
      expect(headers).toMatchObject({
        "idempotency-key": "0123456789",
        "content-length": "13",
        "x-forwarded-for": "127.0.0.1",
        "x-forwarded-proto": "http",
      });
      expect(headers["forwarded"]).toBeUndefined();
    });

    it("answers 404 problem+json for internal pages without asking anybody", async () => {
      const { a, b, auth, url } = await system();
      for (const path of ["/metrics", "/%6detrics", "/readyz", "//healthz"]) {
        const answer = await httpJson(url + path);
        assertDenied(answer.status, 404, path);
        expect(answer.mediaType).toBe("application/problem+json");
        expect(answer.json).toMatchObject({ code: "not_found", status: 404 });
      }
      expect([...a.seen, ...b.seen, ...auth.seen]).toEqual([]);
    });

    it("tries a GET whose connection is cut on another node", async () => {
      const { a, b, url } = await system();
      a.handler = (incoming) => incoming.socket.destroy();
      for (let i = 0; i < 3; i += 1) expect(from(await httpJson(`${url}/api/games`))).toBe("b");
      expect(b.seen).toHaveLength(3);
      expect(a.seen.length).toBeGreaterThan(0);
    });

    it.each(["/api/bets", "/api/cluster/archive/7"])(
      "asks another node for %s if one lacks a file of the archive",
      async (path) => {
        const { a, b, url } = await system();
        a.handler = (_, response) => {
          response.writeHead(503, { "content-type": "application/problem+json", "retry-after": "1" });
          response.end('{"code":"archive_unavailable"}');
        };
        for (let i = 0; i < 4; i += 1) expect(from(await httpJson(url + path))).toBe("b");
        expect(a.seen.length).toBeGreaterThan(0);
        expect(b.seen).toHaveLength(4);
      },
    );

    it("passes on that no node has a file of the archive", async () => {
      const { a, b, url } = await system();
      a.handler = (_, response) => {
        response.writeHead(503, { "content-type": "application/problem+json", "retry-after": "1" });
        response.end('{"code":"archive_unavailable"}');
      };
      b.handler = a.handler;
      const { status, json, headers } = await httpJson(`${url}/api/bets`);
      expect([status, json, headers["retry-after"]]).toEqual([503, { code: "archive_unavailable" }, "1"]);
    });

    it.each(WRITES)(
      "never repeats a %s without a key: after a cut its outcome is unknown",
      async (method) => {
        const { a, b, url } = await system();
        a.handler = (incoming) => incoming.socket.destroy();
        b.handler = a.handler;
        const answer = await httpJson(`${url}/api/bets`, {
          method,
          ...(method !== "DELETE" && { body: {} }),
        });
        expectNoRepeat(a, b);
        expect([answer.status, answer.mediaType]).toEqual([502, "text/plain"]);
        expect([...a.seen, ...b.seen]).toEqual([`${method} /api/bets`]);
      },
    );

    it.each(WRITES)("sends a %s to another node when the first refuses the connection", async (method) => {
      const { a, url } = await system();
      a.close();
      for (let i = 0; i < 4; i += 1) {
        expect(from(await httpJson(`${url}/api/bets`, { method, body: {} }))).toBe("b");
      }
    });

    it.each(WRITES)("reports an unknown outcome for a %s that the second node cut", async (method) => {
      const { a, b, url } = await system();
      a.close();
      b.handler = (incoming) => incoming.socket.destroy();
      const answer = await httpJson(`${url}/api/bets`, { method, body: {} });
      expectNoRepeat(a, b);
      expect([answer.status, answer.mediaType]).toEqual([502, "text/plain"]);
      expect(b.seen).toEqual([`${method} /api/bets`]);
    });

    it.each(WRITES)(
      "answers a %s with 503 no_leader, to be tried again, when no node is ready",
      async (method) => {
        const { a, b, url } = await system();
        a.close();
        b.close();
        const answer = await httpJson(`${url}/api/bets`, { method, body: {} });
        expect([answer.status, answer.mediaType, answer.headers["retry-after"]]).toEqual([
          503,
          "application/problem+json",
          "1",
        ]);
        expect(answer.json).toMatchObject({ code: "no_leader" });
      },
    );

    it("repeats a read on another node when one hangs, without waiting for the time-out", async () => {
      const { a, b, url } = await system();
      a.stopped = true;
      const began = performance.now();
      const answers = await Promise.all([1, 2, 3, 4].map(() => httpJson(`${url}/api/games`)));
      expect(answers.map(from)).toEqual(["b", "b", "b", "b"]);
      expect(performance.now() - began).toBeLessThan(6_500);
      expect(b.seen).toHaveLength(4);
    });

    it("sends a bet with a key to another node when the first hangs", async () => {
      const { a, b, url } = await system();
      a.stopped = true;
      const answers = await Promise.all([1, 2, 3, 4].map(() => httpJson(`${url}/api/bets`, KEYED)));
      expect(answers.map(from)).toEqual(["b", "b", "b", "b"]);
      expect(b.bodyBytes).toBe(2 * b.seen.length);
    });

    it.each([
      [401, {}, 502],
      [429, {}, 502],
      [503, {}, 502],
      [422, { "book-command-index": "9" }, 422],
    ])(
      "after a cut bet, a second node's %i %o reaches the client as %i",
      async (status, headers, expected) => {
        const { a, b, url } = await system();
        a.handler = (incoming, response) => {
          if (a.seen.length + b.seen.length === 1) incoming.socket.destroy();
          else
            response.writeHead(status, { "content-type": "application/problem+json", ...headers }).end("{}");
        };
        b.handler = a.handler;
        expect((await httpJson(`${url}/api/bets`, KEYED)).status).toBe(expected);
        expect([a.seen, b.seen]).toEqual([["POST /api/bets"], ["POST /api/bets"]]);
      },
    );

    it("never says that nothing was done while a hung node has the bet", async () => {
      const { a, b, url } = await system();
      for (const node of [a, b]) {
        node.handler = (_, response) => {
          if (a.seen.length + b.seen.length === 1) node.stopped = true;
          else
            response
              .writeHead(503, { "content-type": "application/problem+json" })
              .end('{"code":"no_leader"}');
        };
      }
      expect(await httpJson(`${url}/api/bets`, KEYED)).toMatchObject({
        status: 502,
        mediaType: "text/plain",
      });
    });

    it("says that nothing was done with a bet that reached no node", async () => {
      const { a, b, url } = await system();
      a.close();
      b.close();
      expect((await httpJson(`${url}/api/bets`, KEYED)).json).toMatchObject({ code: "no_leader" });
    });

    it.each(["/api/fixtures", "/api/cluster/learners", "/api/%63luster/leader"])(
      "never repeats %s, which ignores its key",
      async (path) => {
        const { a, b, url } = await system();
        a.handler = (incoming) => incoming.socket.destroy();
        b.handler = a.handler;
        const { status } = await httpJson(url + path, KEYED);
        expectNoRepeat(a, b);
        expect(status).toBe(502);
        expect([...a.seen, ...b.seen]).toHaveLength(1);
      },
    );

    it("sends requests to the node where the fewest are waiting", async () => {
      const { a, b, url } = await system();
      const held: ServerResponse[] = [];
      a.handler = (incoming, response) =>
        incoming.url === "/api/slow" ? held.push(response) : response.end();
      b.handler = a.handler;
      const slow = httpJson(`${url}/api/slow`, { method: "POST", body: {} });
      await expect.poll(() => held).toHaveLength(1);
      for (let i = 0; i < 4; i += 1) await httpJson(`${url}/api/games`, { method: "POST", body: {} });
      expect(new Set([a.seen.length, b.seen.length])).toEqual(new Set([1, 4]));
      held[0]?.end();
      await slow;
    });

    it.each([
      ["POST", "/api/fixtures?dryRun=true", "text/csv"],
      ["POST", "/api/fixtures", "application/json"],
      ["PUT", "/api/games/1/prices", "application/json"],
    ])("passes %s %s with 1 MiB of %s, and a compressed answer", async (method, path, type) => {
      const { a, b, url } = await system();
      a.handler = ({ headers }, response) =>
        response
          .writeHead(200, { "content-encoding": "gzip", "set-cookie": ["a=1", "b=2"] })
          .end(gzipSync(JSON.stringify(headers)));
      b.handler = a.handler;
      const headers = { "content-type": type, "accept-encoding": "gzip" };
      const sent = { method, headers, body: "ö".repeat(1 << 19) };
      const answer = await testFetch(url + path, sent);
      expect(await answer.json()).toMatchObject(headers);
      expect(answer.headers.getSetCookie()).toEqual(["a=1", "b=2"]);
      expect(a.bodyBytes + b.bodyBytes).toBe(1 << 20);
    });

    it.each([
      [["127.0.0.1", "10.1.0.0/16"], "192.0.2.7", "https"],
      [["10.1.0.0/16"], "127.0.0.1", "http"],
    ])("behind the load balancers %j the client is %s over %s", async (balancers, address, protocol) => {
      const { url } = await systemBehind(open, { balancers });
      const headers = {
        "x-forwarded-for": "192.0.2.66, 192.0.2.7:4711, 10.1.2.3",
        "x-forwarded-proto": "https",
      };
      for (const path of ["/api/games", "/api/auth/me"]) {
        expect((await httpJson(url + path, { headers })).json).toMatchObject({
          headers: { "x-forwarded-for": address, "x-forwarded-proto": protocol },
        });
      }
    });

    describe("while auth-server fails", () => {
      const BROWSER = { headers: { accept: "text/html,*/*" } };
      const withSpare = async () => {
        const spare = await new Upstream("spare").listen();
        onTestFinished(() => spare.close());
        return { spare, ...(await systemBehind(open, { otherAuths: [spare.address] })) };
      };
      const unavailable: Handler = (_, response) => void response.writeHead(503).end("{}");

      it("uses the first auth-server, and the next when that is gone", async () => {
        const { auth, spare, url } = await withSpare();
        const login = async () => from(await httpJson(`${url}/api/auth/login`, { method: "POST", body: {} }));
        expect([await login(), await login(), spare.seen]).toEqual(["auth", "auth", []]);
        auth.close();
        expect(from(await httpJson(`${url}/games/12`))).toBe("spare");
        expect(await login()).toBe("spare");
      });

      it.each(WRITES)("sends no %s to a second auth-server, not even with a key", async (method) => {
        const { auth, spare, url } = await withSpare();
        auth.handler = (incoming) => incoming.socket.destroy();
        const { status } = await httpJson(`${url}/api/auth/users/1`, { ...KEYED, method });
        expectNoRepeat(auth, spare);
        expect(status).toBe(502);
        expect(spare.seen).toEqual([]);
      });

      it.each(["gone", "hung", "unavailable"])(
        "takes the page from a node if auth-server is %s",
        async (how) => {
          const { auth, url } = await system();
          if (how === "gone") auth.close();
          auth.stopped = how === "hung";
          auth.handler = unavailable;
          expect((await httpJson(`${url}/games/12?tab=1`, BROWSER)).json).toMatchObject({
            url: "/page/games/12?tab=1",
          });
        },
      );

      it("gives a browser a page that tries again, and a program a problem", async () => {
        const { a, b, auth, url } = await system();
        auth.close();
        // A node of release 0.2.0 has no page.
        a.handler = (_, response) => void response.writeHead(404).end("{}");
        b.close();
        for (const path of ["/games/12", "/api/auth/oidc/callback"]) {
          const page = await testFetch(url + path, BROWSER);
          expect([page.status, page.headers.get("content-type")]).toEqual([503, "text/html; charset=utf-8"]);
          expect(await page.text()).toContain('<meta http-equiv="refresh" content="3">');
          expect((await httpJson(url + path)).json).toMatchObject({ code: "overloaded" });
        }
        expect(a.seen.filter((line) => line.includes("/api"))).toEqual([]);
      });
    });

    it("streams an answer as it comes", async () => {
      const { a, b, url } = await system();
      let more = () => {};
      a.handler = (_, response) => {
        response.write("first");
        more = () => response.end("last");
      };
      b.handler = a.handler;
      const [response] = (await once(request(`${url}/api/cluster/backup`).end(), "response")) as [
        IncomingMessage,
      ];
      const [chunk] = (await once(response, "data")) as [Buffer];
      expect(chunk.toString()).toBe("first");
      more();
      const [end] = (await once(response, "data")) as [Buffer];
      expect(end.toString()).toBe("last");
    });

    it("cuts the client off when an answer is cut off", async () => {
      const { a, b, url } = await system();
      a.handler = (incoming, response) => {
        response.writeHead(200, { "content-length": "100" });
        response.write("half");
        setImmediate(() => incoming.socket.destroy());
      };
      b.handler = a.handler;
      await expect(httpJson(`${url}/api/games`)).rejects.toThrow(/aborted|hang up/);
    });

    it("refuses a body over 1 MiB, announced or not, also if the client sends all of it before reading", async () => {
      const { a, b, gateway, url } = await system();
      const announced = await httpJson(`${url}/api/bets`, { method: "POST", body: "x".repeat(1_100_000) });
      expect([announced.status, announced.json]).toMatchObject([413, { code: "payload_too_large" }]);
      const chunked = request(`${url}/api/bets`, { method: "POST" });
      chunked.write("x".repeat(1_100_000));
      const [response] = (await once(chunked, "response")) as [IncomingMessage];
      expect(response.statusCode).toBe(413);
      chunked.destroy();
      expect(await statusesAfterBody(gateway.port, "/api/bets", 3_000_000)).toEqual([413, 413]);
      expect([...a.seen, ...b.seen]).toEqual([]);
    });

    it("keeps connections to the servers behind open", async () => {
      const { a, b, url } = await system();
      const sockets = new Set<unknown>();
      const handler: Handler = (incoming, response) => {
        sockets.add(incoming.socket);
        response.end("{}");
      };
      a.handler = handler;
      b.handler = handler;
      const agent = new Agent({ keepAlive: true });
      onTestFinished(() => agent.destroy());
      for (let i = 0; i < 20; i += 1) await httpJson(`${url}/api/games`, { agent });
      expect(sockets.size).toBe(2);
    });

    it("passes WebSockets to a node with the client's address, and closes one side with the other", async () => {
      const { a, b, gateway } = await system();
      const behind = [a, b].map(({ server }) => new WebSocketServer({ server, path: "/ws" }));
      const accepted = Promise.race(behind.map((one) => once(one, "connection"))) as Promise<
        [WebSocket, IncomingMessage]
      >;
      const client = new WebSocket(`ws://127.0.0.1:${gateway.port}/ws`, {
        headers: { "x-forwarded-for": "6.6.6.6" },
      });
      const [server, opening] = await accepted;
      server.on("message", (data) => server.send(`echo ${(data as Buffer).toString()}`));
      await (client.readyState === WebSocket.OPEN ? undefined : once(client, "open"));
      expect(opening.headers["x-forwarded-for"]).toBe("127.0.0.1");
      client.send("hello");
      const [data] = (await once(client, "message")) as [Buffer];
      expect(data.toString()).toBe("echo hello");
      const closed = once(client, "close");
      server.terminate();
      await closed;
    });

    it("does not send a WebSocket back to the node that its client has just left", async () => {
      const { a, b, gateway } = await system();
      for (const node of [a, b]) {
        new WebSocketServer({ server: node.server }).on("connection", (socket) => socket.send(node.name));
      }
      let atB = 0;
      for (let opened = 0; opened < 12; opened += 1) {
        const client = new WebSocket(`ws://127.0.0.1:${gateway.port}/ws`);
        onTestFinished(() => client.terminate());
        const [greeting] = (await once(client, "message")) as [Buffer];
        if (greeting.toString() === "b") atB += 1;
        else {
          client.close();
          await once(client, "close");
        }
      }
      expect(atB).toBeGreaterThanOrEqual(4);
    });

    it("takes a WebSocket to another node when one declines it for now, as a stopping one does", async () => {
      const { a, b, gateway } = await system();
      let declined = 0;
      a.server.on("upgrade", (_, socket) => {
        declined += 1;
        socket.end("HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
      });
      const behind = new WebSocketServer({ server: b.server, path: "/ws" });
      for (let opened = 1; opened <= 4; opened += 1) {
        const client = new WebSocket(`ws://127.0.0.1:${gateway.port}/ws`);
        await once(client, "open");
        client.terminate();
      }
      expect(declined).toBeGreaterThan(0);
      behind.close();
    });

    it("answers an upgrade elsewhere with 404", async () => {
      const { gateway } = await system();
      const client = new WebSocket(`ws://127.0.0.1:${gateway.port}/metrics`);
      const [error] = (await once(client, "error")) as [Error];
      expect(error.message).toMatch(/404/);
    });

    it("ignores an offer to upgrade to another protocol", async () => {
      const { a, b, gateway } = await system();
      const upgrade = { connection: "Upgrade, HTTP2-Settings", upgrade: "h2c", "http2-settings": "AAMAAABk" };
      const asked = request({ host: "127.0.0.1", port: gateway.port, path: "/api/games", headers: upgrade });
      asked.end();
      const [response] = (await once(asked, "response")) as [IncomingMessage];
      response.resume();
      expect(response.statusCode).toBe(200);
      expect([...a.seen, ...b.seen]).toEqual(["GET /api/games"]);
    });

    it("answers 504, an open outcome, for a POST that a node keeps without an answer, and cuts off a client that does not finish its headers", {
      timeout: 30_000,
    }, async () => {
      const { a, b, gateway, url } = await system();
      const held: ServerResponse[] = [];
      a.handler = (_, response) => held.push(response);
      b.handler = a.handler;
      // An import and a file of the archive may take longer than all of this.
      const imported = testFetch(`${url}/api/fixtures`, { method: "POST" });
      const file = testFetch(`${url}/api/cluster/archive/7`);
      await expect.poll(() => held).toHaveLength(2);
      const socket = connect(gateway.port, "127.0.0.1");
      await once(socket, "connect");
      socket.write("GET /api/games HTTP/1.1\r\nHost: x\r\n");
      socket.resume();
      const cut = once(socket, "close");
      // Both take a full time-out, so run them concurrently.
      const answer = await httpJson(`${url}/api/bets`, { method: "POST", body: {} });
      assertNo("lost or doubled write", () =>
        expect([...a.seen, ...b.seen].filter((line) => line === "POST /api/bets").length).toBeLessThan(2),
      );
      expect([answer.status, answer.mediaType]).toEqual([504, "text/plain"]);
      expect([...a.seen, ...b.seen].toSorted()).toEqual([
        "GET /api/cluster/archive/7",
        "POST /api/bets",
        "POST /api/fixtures",
      ]);
      await cut;
      for (const response of held.slice(0, 2)) response.end();
      expect([(await imported).status, (await file).status]).toEqual([200, 200]);
    });
  });
}
