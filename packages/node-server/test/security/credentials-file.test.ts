// @module-tag feature
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { CredentialsWriter, readCredentials } from "../../src/security/credentials-file.ts";

const [FEED, GAMES] = [{ scope: "feed" }, { scope: "games" }];

it.each([
  ["this release", { programKeys: [FEED, GAMES] }],
  ["release 1.1.0", { programKeys: [FEED], newerProgramKeys: [GAMES] }],
])("the keys of programs outlive a restart, as %s has stored them", async (_, stored) => {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-credentials-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const writer = new CredentialsWriter(folder, () => ({ keys: [], revoked: {}, ...stored }) as never);
  writer.changed();
  await writer.write();

  expect(await readCredentials(folder, expect.unreachable)).toEqual({
    keys: [],
    revoked: {},
    programKeys: [FEED, GAMES],
  });
});
