// A client that openapi-typescript generates from both servers' documents compiles and runs the manual's examples.
import { execFile } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { copyFile, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { type AuthServer, createAdmin, createAuthServer, readConfig } from "@quorumbook/auth-server";
import { createGameNode, type GameNode, MemoryLog } from "@quorumbook/node-server";
import type { OpenApiDocument } from "@quorumbook/server-kit";
import { projectRoot } from "@quorumbook/system/command";
import { testFetch } from "@quorumbook/test-support";
import { Validator } from "@seriousme/openapi-schema-validator";
import { afterAll, beforeAll, expect, test } from "vitest";
import { onFatal } from "./support/on-fatal.ts";

const PASSWORD = "a-long-enough-secret";
const GENERATOR = join(projectRoot, "scripts/generated-client");

let folder: string;
let auth: AuthServer;
let node: GameNode;
const urls = { auth: "", node: "" };

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "quorumbook-generated-"));
  const config = readConfig({
    QUORUMBOOK_AUTH_DATA: join(folder, "auth"),
    QUORUMBOOK_AUTH_PORT: "0",
    QUORUMBOOK_ADMIN: `admin:${PASSWORD}`,
  });
  auth = await createAuthServer({ config, logger: false, onFatal });
  urls.auth = await auth.app.listen({ host: "127.0.0.1", port: 0 });
  node = await createGameNode({
    openLog: async (machine) => new MemoryLog(machine, Date.now),
    peerUrls: new Map(),
    jwksUrl: new URL("/api/auth/.well-known/jwks.json", urls.auth),
    revocationsUrl: new URL("/internal/revocations", urls.auth),
    issuer: config.issuer,
    audience: config.audience,
    bankroll: 100_000_000,
    clusterId: "generated",
    receiptKey: generateKeyPairSync("ed25519").privateKey,
    rateLimit: 0,
    secondPerson: ["bankroll"],
    logger: auth.app.log,
    onFatal,
  });
  urls.node = `http://127.0.0.1:${await node.listen("127.0.0.1", 0)}`;
  for (const [server, path] of [
    ["auth", "/api/auth/openapi.json"],
    ["node", "/api/openapi.json"],
  ] as const) {
    await writeFile(join(folder, `${server}.json`), await (await testFetch(urls[server] + path)).text());
  }
});

afterAll(async () => {
  await node.close();
  await auth.close();
  await rm(folder, { recursive: true });
});

test.each(["auth", "node"])(
  "the document of %s is valid, and names its operations and schemas",
  async (server) => {
    const text = await readFile(join(folder, `${server}.json`), "utf8");
    expect(await new Validator().validate(JSON.parse(text))).toEqual({ valid: true });
    const { paths } = JSON.parse(text) as OpenApiDocument;
    const operations = Object.values(paths).flatMap((methods) => Object.values(methods));
    const ids = operations.map((operation) => (operation as { operationId: string }).operationId);
    expect(ids.filter((id, at) => !/^[a-z][A-Za-z0-9]+$/.test(id) || ids.indexOf(id) !== at)).toEqual([]);
    expect(JSON.stringify(paths)).not.toMatch(/"application\/json":\{"schema":\{(?!"\$ref")/);
    const refusals = operations.flatMap(({ responses = {} }) =>
      Object.entries(responses).filter(([status]) => Number(status) >= 400),
    );
    expect(JSON.stringify(refusals)).not.toContain("application/json");
    expect(JSON.parse(text)).toMatchObject({ servers: [{ url: "/" }] });
    const lacking = operations.filter(
      ({ security, responses = {} }) => !(security && responses[502] && responses[504]),
    );
    expect(lacking).toEqual([]);
  },
);

test("a generated client compiles and runs the manual's examples", { timeout: 120_000 }, async () => {
  await createAdmin({ dataDir: join(folder, "auth"), databaseUrl: undefined }, "second", PASSWORD);

  await symlink(join(projectRoot, "node_modules"), join(folder, "node_modules"));
  await writeFile(join(folder, "package.json"), '{ "type": "module" }');
  await copyFile(join(GENERATOR, "follow-the-manual.ts.txt"), join(folder, "main.ts"));
  for (const server of ["auth", "node"]) {
    const cli = join(GENERATOR, "node_modules/openapi-typescript/bin/cli.js");
    expect(await outputOf(cli, `${server}.json`, "--output", `${server}.d.ts`)).not.toMatch(
      /warn|error|⚠|✘/i,
    );
  }
  const strict = ["--strict", "--noEmit", "--module", "nodenext", "--target", "es2024", "--types", "node"];
  expect(await outputOf(join(projectRoot, "node_modules/typescript/bin/tsc"), ...strict, "main.ts")).toBe("");
  expect(await outputOf("main.ts", urls.auth, urls.node, PASSWORD)).toBe("done\n");
});

async function outputOf(...program: readonly string[]): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, program, { cwd: folder }).catch(
    (error: { stdout: string; stderr: string }) => error,
  );
  return stdout + stderr;
}
