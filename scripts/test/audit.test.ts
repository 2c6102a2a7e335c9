// @module-tag long
// Runs the step `audit` with the real npm, against a registry of the test's own.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { projectRoot } from "@quorumbook/system/command";
import { newFolder } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";

const ADVISORIES = { fastify: [{ id: 1, title: "Planted", severity: "high", vulnerable_versions: "*" }] };

async function audit(status: number, advisories: object, settings: object) {
  const registry = createServer((request, response) => {
    request.resume();
    response.writeHead(request.method === "POST" ? status : 404, { "content-type": "application/json" });
    response.end(JSON.stringify(request.method === "POST" ? advisories : {}));
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void registry.close());
  await once(registry, "listening");
  const env = {
    PATH: process.env["PATH"],
    npm_config_registry: `http://127.0.0.1:${(registry.address() as AddressInfo).port}`,
    npm_config_noproxy: "127.0.0.1",
    npm_config_cache: newFolder("npm-cache"),
    npm_config_update_notifier: "false",
    ...settings,
  };
  const words = ["--conditions=@quorumbook/source", "scripts/audit/main.ts"];
  return await new Promise((resolve) => {
    execFile(process.execPath, words, { cwd: projectRoot, env }, (error, stdout) =>
      resolve([error?.code ?? 0, stdout]),
    );
  });
}

test.each([
  ["no advisory", 200, {}, {}, 0, /^No dependency has an advisory/],
  ["an advisory", 200, ADVISORIES, {}, 1, /fastify \(high\)/],
  ["an advisory in offline mode", 200, ADVISORIES, { npm_config_offline: "true" }, 1, /fastify \(high\)/],
  ["a refusal", 405, {}, {}, 0, /^not checked: .*405/],
])("the audit reports %s", { timeout: 60_000 }, async (_, status, advisories, settings, code, words) => {
  expect(await audit(status, advisories, settings)).toEqual([code, expect.stringMatching(words)]);
});
