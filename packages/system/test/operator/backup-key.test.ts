// @module-tag feature
import { mkdtempDisposable, open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { expect, test, vi } from "vitest";
import { runProgram } from "./support/run-program.ts";

test.each(["", "NAME=Kickers", "NAME=Kickers\n"])(
  "a new key can be appended to the settings %j",
  async (before) => {
    await using folder = await mkdtempDisposable(join(tmpdir(), "quorumbook-key-"));
    await using settings = await open(join(folder.path, "quorumbook.env"), "a");
    await settings.write(before);
    using spies = new DisposableStack();
    spies.use(vi.spyOn(process, "stdout", "get").mockReturnValue({ fd: settings.fd } as never));
    const { out } = await runProgram(["backup-key", join(folder.path, "backup.key")]);
    expect({ ...parseEnv(before + out) }).toEqual({
      ...parseEnv(before),
      QUORUMBOOK_BACKUP_KEY: expect.stringMatching(/^age1\w+$/),
    });
    expect(before + out).not.toMatch(/^\n/);
  },
);
