// What other self-hosted servers take in their stride: nohup, a proxy, and files that root has left behind.
import { once } from "node:events";
import { chownSync } from "node:fs";
import { execFileSync } from "node:child_process";
import { createServer } from "node:http";
import { connect } from "node:net";
import { fileURLToPath } from "node:url";
import { QuorumbookClient } from "@quorumbook/client";
import { createBackupKey } from "@quorumbook/server-kit";
import { expectCrashes, freePort, testFetch } from "@quorumbook/test-support";
import { newSystem, startSystem } from "@quorumbook/test-support/system";
import { expect, onTestFinished, test } from "vitest";
import {
  RECORDED_CLIENTS,
  type RecordedClient,
  recordedBet,
} from "../../../entry-point/test/support/recorded-clients.ts";

const PASSWORD = "a-long-enough-secret";
const SETTINGS = { QUORUMBOOK_ADMIN: `admin:${PASSWORD}`, QUORUMBOOK_NODES: "1" };
const NOBODY = 65_534;

test("without a terminal it survives a hang-up, and names the signal that stops it", async () => {
  const system = await startSystem(SETTINGS);
  system.program.child.kill("SIGHUP");
  expect((await testFetch(`${system.origin}/api/games`)).status).toBe(200);
  await system.stop();
  expect(system.program.output).toContain("stopping … (received SIGTERM)");
});

test.each([
  ["COMMAND 2>&1 | tee", "false"],
  ["nohup COMMAND 2>&1 | tee", "true"],
  ["COMMAND >/dev/null 2>&1", "true"],
])("at a terminal, whether `%s` survives a hang-up is %s", (typed, survives) => {
  const question = `require('${fileURLToPath(import.meta.resolve("@quorumbook/raft-store/platform"))}').survivesHangUp()`;
  const line = typed.replace(
    "COMMAND",
    `"${process.execPath}" -e "fs.writeFileSync('/dev/tty', String(${question}))"`,
  );
  expect(execFileSync("script", ["-qc", line, "/dev/null"], { encoding: "utf8" })).toContain(survives);
});

test("no recorded client's bet misses the fast path, and a metric counts one that does", async () => {
  const system = await startSystem(SETTINGS);
  const admin = new QuorumbookClient({ url: system.origin });
  await admin.login("admin", PASSWORD);
  await admin.write("POST /api/games", {
    body: { question: "Rain?", category: "real", outcomes: ["Yes", "No"] },
  });
  const made = await admin.write("POST /api/auth/keys", { body: { name: "bot", scope: "bets" } });
  const key = made.type === "accepted" ? made.value.key : "";
  const body = JSON.stringify({ gameId: 1, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" });
  const requests = Object.keys(RECORDED_CLIENTS).map((name) =>
    recordedBet(name as RecordedClient, key, `bet-from-${name}`, body),
  );
  for (const request of [
    ...requests,
    recordedBet("okhttp", key, "from-latin1", body).replace("utf-8", "latin1"),
  ]) {
    const socket = connect(system.port, "127.0.0.1");
    socket.write(request);
    expect(String(await once(socket, "data"))).toContain("HTTP/1.1 201");
    socket.destroy();
  }
  const [node] = (await system.origins()).values();
  const metrics = await (await testFetch(`${node}/metrics`)).text();
  expect(metrics.match(/^quorumbook_slow_path_bets_total.*/gm)).toEqual([
    'quorumbook_slow_path_bets_total{reason="body"} 1',
  ]);
});

test("with Node's proxy setting, only calls to the outside use the proxy", async () => {
  const hosts = new Set<string | undefined>();
  const proxy = createServer(({ headers }, response) => {
    hosts.add(headers.host?.split(":")[0]);
    response.writeHead(502).end();
  }).on("connect", ({ url }, socket) => {
    hosts.add(url?.split(":")[0]);
    socket.on("error", () => undefined).end("HTTP/1.1 502 Bad Gateway\r\n\r\n");
  });
  const port = await freePort();
  await once(proxy.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void proxy.close());
  const system = await startSystem({
    ...SETTINGS,
    QUORUMBOOK_NODES: "3",
    NODE_USE_ENV_PROXY: "1",
    HTTP_PROXY: `http://127.0.0.1:${port}`,
    // These two addresses stand for the outside.
    QUORUMBOOK_BACKUP_URL: `s3://bucket/book?endpoint=http://127.0.0.2:${port}`,
    QUORUMBOOK_BACKUP_KEY: (await createBackupKey()).publicKey,
    AWS_ACCESS_KEY_ID: "a",
    AWS_SECRET_ACCESS_KEY: "b",
  });
  system.launch(["changes", "--post", `http://127.0.0.3:${port}/`, "--cursor-file", "cursor"], {
    QUORUMBOOK_USER: "admin",
    QUORUMBOOK_PASSWORD: PASSWORD,
    QUORUMBOOK_WEBHOOK_SECRET: Buffer.alloc(32).toString("base64"),
  });
  await expect.poll(() => hosts).toEqual(new Set(["127.0.0.2", "127.0.0.3"]));
});

test.skipIf(process.getuid?.() !== 0).each(["1", "3"])(
  "after a start as root, the owner gets a chown that works (nodes: %s)",
  async (nodes) => {
    const system = await newSystem({ settings: { ...SETTINGS, QUORUMBOOK_NODES: nodes } });
    const asRoot = system.quorumbook;
    // The user may read the checkout wherever it is, but write only its own files.
    const read = ["--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search"];
    const asOwner = [
      "setpriv",
      `--reuid=${NOBODY}`,
      `--regid=${NOBODY}`,
      "--clear-groups",
      ...read,
      ...asRoot,
    ];
    chownSync(system.folder, NOBODY, NOBODY);
    await system.start();
    await system.stop();
    execFileSync("sh", ["-c", `chown -R ${NOBODY} . && chown -R 0 node1/*`], { cwd: system.dataDir });
    system.quorumbook = asOwner;
    if (nodes === "3") {
      expectCrashes();
      // The other two nodes serve, so the start succeeds.
      await system.start();
      await expect.poll(() => system.program.output).toContain("cluster restart node1");
      await system.stop();
    }
    const { output } = nodes === "3" ? system.program : await system.run(["start"]);
    expect(output).toContain("belongs to root");
    expect(output).not.toContain("disk failed");
    execFileSync("sh", ["-c", /sudo (chown .*)/.exec(output)![1]!]);
    await system.start();
  },
);
