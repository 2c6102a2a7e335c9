// @module-tag feature
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { CredentialsWriter, readCredentials } from "../../src/security/credentials-file.ts";

it("a key with the scope games outlives a restart, but is not among those that 0.5.0 loads", async () => {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-credentials-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const remembered = { keys: [], revoked: {}, programKeys: [{ scope: "feed" }, { scope: "games" }] };
  const writer = new CredentialsWriter(folder, () => remembered as never);
  writer.changed();
  await writer.write();

  expect(await readCredentials(folder, expect.unreachable)).toEqual(remembered);
  const { content } = JSON.parse(await readFile(join(folder, "credentials.json"), "utf8"));
  expect(content.programKeys).toEqual([{ scope: "feed" }]);
});
