// A machine that loses power closes no connection. Its name has further addresses, so a new connection works.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer as createProxy } from "node:http";
import { createSecureServer } from "node:http2";
import { connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { projectRoot } from "@quorumbook/system/command";
import { freePort, newFolder, outputOf } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";

/** Each is an expression that asks the site, waits for at most two seconds, and says whether it got a response. */
const CALLERS = {
  "the client's read": "client.commands.call('GET /api/games', {}).then(({ ok }) => ok)",
  "the client's write":
    "client.commands.call('POST /api/deposits', { body: { amount: 1 } }).then(({ ok }) => ok)",
  "a server's call": "directCaller.json(url, { timeoutMs }).then(() => true, () => false)",
  "a feed's request": "overHttp(url, { timeoutMs })('matches', {}).then(() => true, () => false)",
};
const IMPORTS = `
  import { openSocket, QuorumbookClient } from "@quorumbook/client";
  import { directCaller } from "@quorumbook/server-kit";
  import { overHttp } from "@quorumbook/sources";
  const [url, timeoutMs] = [process.env.SITE, 2000];
  const client = new QuorumbookClient({ url, timeoutMs });`;

/** Serves HTTP/2 and HTTP/1.1 behind a relay and a proxy. A request for /power-cut silences all connections so far. */
async function startSite() {
  const [cert, key] = ["site.crt", "site.key"].map((name) => join(newFolder(), name)) as [string, string];
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=site";
  const names = ["-addext", "subjectAltName=IP:127.0.0.1"];
  await outputOf(["openssl", ...request.split(" "), ...names, "-keyout", key, "-out", cert]);
  const [sitePort, relayPort, proxyPort] = [await freePort(), await freePort(), await freePort()];
  const links: (readonly [Duplex, Socket])[] = [];
  const seen = { versions: [] as string[], tunnels: 0 };
  const link = (near: Duplex) => {
    const far = connect(sitePort, "127.0.0.1");
    links.push([near, far]);
    for (const end of [near, far]) end.on("error", () => undefined);
    near.pipe(far).pipe(near);
  };
  const site = createSecureServer(
    {
      cert: readFileSync(cert),
      key: readFileSync(key),
      allowHTTP1: true,
      settings: { enableConnectProtocol: true },
    },
    ({ httpVersion }, response) => {
      seen.versions.push(httpVersion);
      response.writeHead(200, { "content-type": "application/json" }).end("{}");
    },
  ).on("connect", ({ httpVersion }, response) => {
    seen.versions.push(httpVersion);
    response.end();
  });
  const proxy = createProxy((_, response) => {
    for (const ends of links) for (const end of ends) end.unpipe();
    response.end();
  }).on("connect", (_, near) => {
    seen.tunnels += 1;
    near.write("HTTP/1.1 200 OK\r\n\r\n");
    link(near);
  });
  const servers = [
    [site, sitePort],
    [createServer(link), relayPort],
    [proxy, proxyPort],
  ] as const;
  for (const [server, port] of servers) await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => {
    for (const end of links.flat()) end.destroy();
    for (const [server] of servers) server.close();
  });
  const run = (program: string, isProxied = false) =>
    outputOf([process.execPath, "--input-type=module", "-e", `${IMPORTS}\n${program}\nprocess.exit();`], {
      cwd: projectRoot,
      env: {
        SITE: `https://127.0.0.1:${relayPort}`,
        POWER_CUT: `http://127.0.0.1:${proxyPort}/power-cut`,
        NODE_EXTRA_CA_CERTS: cert,
        ...(isProxied && { NODE_USE_ENV_PROXY: "1", HTTPS_PROXY: `http://127.0.0.1:${proxyPort}` }),
      },
    });
  return { run, seen };
}

it.each([
  ...Object.entries(CALLERS).map(([name, call]) => [name, call, false] as const),
  ["the client's write through a proxy", CALLERS["the client's write"], true] as const,
])("%s gets a new connection after a time-out", async (_, call, isProxied) => {
  const { run, seen } = await startSite();
  const printed = await run(
    `const ask = () => ${call};
    const before = await ask();
    await fetch(process.env.POWER_CUT);
    const began = performance.now();
    const retried = (await ask()) || (await ask());
    console.log(JSON.stringify({ before, retried, hasTimedOut: performance.now() - began > timeoutMs / 2 }));`,
    isProxied,
  );
  expect(JSON.parse(printed)).toEqual({ before: true, retried: true, hasTimedOut: true });
  expect(seen.tunnels > 0).toBe(isProxied);
});

it("a socket shares no connection, and a program's own calls keep HTTP/2", async () => {
  const { run, seen } = await startSite();
  await run(`
    await new Promise((resolve) => openSocket(url).addEventListener("close", resolve));
    await client.commands.games({});
    await fetch(url);`);
  expect(seen.versions).toEqual(["1.1", "1.1", "2.0"]);
});
