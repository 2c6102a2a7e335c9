import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type IncomingMessage } from "node:http";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { connect } from "node:tls";
import { visitPage } from "@quorumbook/server-kit";
import { freePort } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { expect, it, onTestFinished } from "vitest";
import { Authority } from "../../../raft-store/test/integration/certificates.ts";
import { authorityFile, HANDSHAKES_MAX, planCaddy } from "../../src/caddy/caddy.ts";
import { CertificateStore } from "../../src/caddy/certificate-store.ts";
import { parseDomain } from "../../src/config/domain.ts";
import { HOST, portsFrom } from "../../src/config/ports.ts";
import type { Settings } from "../../src/config/settings.ts";

const [NAME, PASSWORD] = ["bets.example", "a quiet harbour at dawn"];

it("starts in spite of a wrong balancer, holds its order back, and then serves another machine's certificate", async () => {
  const [port, authorityPort] = [await freePort(), await freePort()];
  const system = await newSystem({
    settings: {
      QUORUMBOOK_NODES: "1",
      QUORUMBOOK_ADMIN: `chief:${PASSWORD}`,
      QUORUMBOOK_ACME_URL: `https://${HOST}:${authorityPort}/directory`,
      QUORUMBOOK_GATEWAY_BALANCERS: "cdn.example, 10.0.0.0/08,",
      QUORUMBOOK_GATEWAY_IDLE_SECONDS: "620",
    },
  });
  const read = (file: string) => readFileSync(join(system.dataDir, file), "utf8");
  const env = { QUORUMBOOK_URL: system.origin, QUORUMBOOK_USER: "chief", QUORUMBOOK_PASSWORD: PASSWORD };
  const check = async () => (await system.run(["check"], { env })).out;
  await system.start([], { QUORUMBOOK_GATEWAY_BALANCERS: "" });
  await system.stop();
  const store = new CertificateStore(system.dataDir, NAME);
  store.holdOrders();
  const program = await system.start(["--domain", `${NAME}:${port}`, "--host", HOST]);
  store.holdOrders();
  await program.says(/Warning: QUORUMBOOK_GATEWAY_BALANCERS.*"cdn.example".* is ignored/);
  expect(read("caddy/Caddyfile")).toMatch(/idle 620s\n.*trusted_proxies 10\.0\.0\.0\/8\n/s);
  expect(await check()).toContain("Caddy shows no certificate");
  await expect.poll(() => read("logs/caddy.log")).toContain("acquiring lock");
  expect(read("logs/caddy.log")).not.toContain("lock acquired");

  const { cert, key } = new Authority().issueUntil(Date.now() + 86_400_000, NAME);
  store.adopt({ issuer: `${HOST}-${authorityPort}-directory`, crt: cert, key, json: "{}" }, Date.now());
  store.allowOrders();
  await expect
    .poll(() => visitPage(new URL(`https://${NAME}:${port}`), 10_000, HOST))
    .toHaveProperty("certificate");
  await expect.poll(check).toMatch(/No finding for members.* certificate/);
  const change = await system.run(["settings", "set", "QUORUMBOOK_GATEWAY_BALANCERS=other.example"]);
  expect(change.err).toContain('"other.example" is neither');
});

it("passes a provider's webhook to the cashier, with its body unchanged", async () => {
  const [port, cashierPort] = [await freePort(), await freePort()];
  await using cashier = createServer((asked, answer) => {
    answer.write(`${asked.url} `);
    asked.pipe(answer);
  });
  await once(cashier.listen(cashierPort, HOST), "listening");
  const system = await newSystem({
    settings: { QUORUMBOOK_NODES: "1", QUORUMBOOK_CASHIER_PORT: `${cashierPort}` },
  });
  await system.start(["--domain", `${NAME}:${port}`, "--host", HOST]);
  const post = async (path: string) => {
    const ca = readFileSync(authorityFile(system.dataDir));
    const sent = request({
      host: HOST,
      port,
      path,
      ca,
      method: "POST",
      headers: { host: NAME },
      agent: false,
    });
    const [answer] = (await once(sent.end("{ }"), "response")) as [IncomingMessage];
    return await text(answer);
  };
  await expect.poll(() => post("/cashier/webhook")).toBe("/webhook { }");
  expect(await post("/webhook")).not.toContain("{ }");
});

it("passes a limited number of handshakes at once, and counts neither open sockets nor slow uploads", async () => {
  const [port, entry, probe] = [await freePort(), await freePort(), await freePort()];
  const [uploads, held]: [IncomingMessage[], Duplex[]] = [[], []];
  const gateway = createServer((asked, answer) => (asked.url === "/ws" ? uploads.push(asked) : answer.end()));
  gateway.on("upgrade", (_asked, socket) => held.push(socket.on("error", () => socket.destroy())));
  await once(gateway.listen(entry, HOST), "listening");
  const settings = { dataDir: (await newSystem()).dataDir, host: HOST } as Settings;
  const ports = { ...portsFrom(entry), caddy: probe };
  const { program, args, env } = planCaddy(settings, parseDomain(`${NAME}:${port}`)!, ports, process.env);
  const caddy = spawn(program!, args, { env, stdio: "ignore" });
  onTestFinished(async () => {
    caddy.kill("SIGKILL");
    await once(caddy, "exit");
    for (const socket of held) socket.destroy();
    gateway.close().closeAllConnections();
  });
  await expect
    .poll(() => visitPage(new URL(`https://${NAME}:${port}`), 10_000, HOST))
    .toHaveProperty("certificate");
  const ca = readFileSync(authorityFile(settings.dataDir));
  const send = (lines: string) => {
    const socket = connect({ host: HOST, port, servername: NAME, ca }).on("error", () => socket.destroy());
    socket.write(`GET /ws HTTP/1.1\r\nHost: ${NAME}\r\nUpgrade: websocket\r\n${lines}\r\n\r\n`);
    return once(socket, "secureConnect");
  };

  // The second form is Firefox's.
  const forms = ["Connection: Upgrade", "Connection: keep-alive, Upgrade"];
  await Promise.all(Array.from({ length: HANDSHAKES_MAX + 2 }, (_, at) => send(forms[at % 2]!)));
  await expect.poll(() => held.length).toBeGreaterThanOrEqual(HANDSHAKES_MAX);
  await send("Connection: no-upgrade\r\nContent-Length: 9");
  await expect.poll(() => uploads.length).toBe(1);
  expect(held).toHaveLength(HANDSHAKES_MAX);
  for (const socket of held)
    socket.write("HTTP/1.1 101 Switching\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n");
  await expect.poll(() => held.length).toBe(HANDSHAKES_MAX + 2);
});
