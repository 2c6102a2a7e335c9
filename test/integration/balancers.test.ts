// Runs the files of docs/operate/balancers.md in front of three machines: a real one, one that is cut off, and one that is down.
// Debian has no Traefik, so that is tried only if TRAEFIK names its program.
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type OutgoingHttpHeaders } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { mainConfig } from "@quorumbook/system";
import { projectRoot } from "@quorumbook/system/command";
import { freePort, newFolder, Program } from "@quorumbook/test-support";
import { startSystem, type System } from "@quorumbook/test-support/system";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { Authority } from "../../packages/raft-store/test/integration/certificates.ts";

const [HOST, NAME] = ["127.0.0.1", "bets.example"];
const CHIEF = { username: "chief", password: "a quiet harbour at dawn" };
const UPGRADE = {
  connection: "upgrade",
  upgrade: "websocket",
  "sec-websocket-version": "13",
  "sec-websocket-key": Buffer.alloc(16).toString("base64"),
};
const MANUAL = readFileSync(join(projectRoot, "docs/operate/balancers.md"), "utf8");
const { key, cert, ca } = new Authority().issue(NAME);
const { TRAEFIK } = process.env;

interface Balancer {
  readonly name: string;
  readonly command: (file: string) => string[];
  /** Adds what keeps it in its own folder and on its own port. */
  readonly confined?: (config: string, folder: string) => string;
  readonly hasNoProbe?: true;
}

const BALANCERS: Balancer[] = [
  { name: "HAProxy", command: (file) => ["haproxy", "-f", file] },
  {
    name: "Caddy",
    command: (file) => ["caddy", "run", "--adapter", "caddyfile", "--config", file],
    confined: (config) => `{\nadmin off\nauto_https disable_redirects\n}\n${config}`,
  },
  {
    name: "nginx",
    command: (file) => ["nginx", "-e", "stderr", "-c", file],
    confined: (config, folder) => mainConfig(folder, config),
    hasNoProbe: true,
  },
];
if (TRAEFIK !== undefined)
  BALANCERS.push({
    name: "Traefik",
    command: (file) => [
      TRAEFIK,
      `--entryPoints.public.address=${HOST}:${port}`,
      `--providers.file.filename=${file}`,
      "--global.checkNewVersion=false",
    ],
  });

let system: System;
let port: number;
let visitors = 0;

beforeAll(async () => {
  port = await freePort();
  system = await startSystem({
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_ADMIN: `${CHIEF.username}:${CHIEF.password}`,
    QUORUMBOOK_GATEWAY_BALANCERS: HOST,
    QUORUMBOOK_ORIGIN: `https://${NAME}:${port}`,
  });
});

async function launch({ name, command, confined = (config) => config, hasNoProbe }: Balancer): Promise<void> {
  const [folder, cutPort, deadPort] = [newFolder(), await freePort(), await freePort()];
  if (!hasNoProbe) {
    const cutOff = createServer(({ url }, answer) => answer.writeHead(url === "/" ? 200 : 503).end());
    await once(cutOff.listen(cutPort, HOST), "listening");
    onTestFinished(() => cutOff.close().closeAllConnections());
  }
  const [, shown = ""] = MANUAL.split(`### ${name}\n`)[1]?.split(/^```\w*\n/m) ?? [];
  const config = shown
    .replace("10.0.0.1:8080", `${HOST}:${deadPort}`)
    .replace("10.0.0.2:8080", `${HOST}:${cutPort}`)
    .replace("10.0.0.3:8080", `${HOST}:${system.port}`)
    .replace("10.0.0.20", HOST)
    .replace(":443 ", `:${port} `)
    .replaceAll("/etc/ssl", folder);
  // Traefik tells the format by the ending, and the others ignore it.
  const file = join(folder, "quorumbook.yml");
  writeFileSync(join(folder, "bets.pem"), `${String(cert)}${String(key)}`);
  writeFileSync(file, confined(config, folder));
  const program = new Program(command(file), {
    cwd: folder,
    env: { HOME: folder, PATH: `${process.env["PATH"]}:/usr/sbin` },
  });
  const visit = newVisitor();
  await program.waitFor("uses only the sound machine", async () => {
    const answers = await Promise.all(
      Array.from({ length: 6 }, () => visit("/api/ready").catch(() => undefined)),
    );
    return answers.every((answer) => answer?.statusCode === 200);
  });
}

/** Each visitor has an address of their own. */
function newVisitor() {
  const localAddress = `127.0.1.${++visitors}`;
  return (path: string, body?: object, more?: OutgoingHttpHeaders) =>
    new Promise<IncomingMessage>((resolve, reject) => {
      const headers = {
        host: `${NAME}:${port}`,
        origin: `https://${NAME}:${port}`,
        ...(body && { "content-type": "application/json", "idempotency-key": randomUUID() }),
        ...more,
      };
      request(
        {
          host: HOST,
          port,
          path,
          headers,
          localAddress,
          servername: NAME,
          ca,
          agent: false,
          method: body ? "POST" : "GET",
        },
        resolve,
      )
        .on("upgrade", (answer, socket) => {
          socket.destroy();
          resolve(answer);
        })
        .on("error", reject)
        .end(JSON.stringify(body));
    });
}

it.for(BALANCERS)(
  "$name carries a login, a write and a stream, and keeps the visitors apart",
  async (balancer) => {
    await launch(balancer);
    const [stranger, chief] = [newVisitor(), newVisitor()];
    // The stranger claims another address each time, and must meet the limit anyway.
    const guess = async (_: unknown, at: number) => {
      const wrong = { username: `${balancer.name}${at}`, password: "a wrong password" };
      return (await stranger("/api/auth/login", wrong, { "x-forwarded-for": `192.0.2.${at}` })).statusCode;
    };
    expect(await Promise.all(Array.from({ length: 16 }, guess))).toContain(429);

    // At the stranger's address, most of these would get no turn.
    const typo = async (_: unknown, at: number) =>
      (
        await chief("/api/auth/login", {
          username: `typo${balancer.name}${at}`,
          password: "a wrong password",
        })
      ).statusCode;
    expect(await Promise.all(Array.from({ length: 5 }, typo))).toEqual(Array(5).fill(401));

    const login = await chief("/api/auth/login", CHIEF);
    expect(login.statusCode).toBe(200);
    expect(login.headers["set-cookie"]?.[0]).toMatch(/; Secure/);
    const authorization = `Bearer ${JSON.parse(await text(login)).accessToken}`;
    const game = { question: `Does ${balancer.name} work?`, category: "real", outcomes: ["Yes", "No"] };
    expect((await chief("/api/games", game, { authorization })).statusCode).toBe(201);
    expect((await chief("/ws", undefined, UPGRADE)).statusCode).toBe(101);
  },
);
