import { chmod, readdir, readFile, stat, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { newFolder, noteViolation } from "@quorumbook/test-support";
import { describe, expect, it } from "vitest";
import { readConfig } from "../../src/config.ts";
import { createAuthServer } from "../../src/serve.ts";
import { readOrCreateSecret } from "../../src/tokens/secret-file.ts";
import { addKey, deleteKeys, readKeys } from "../../src/tokens/key-store.ts";
import { unixMillis, wallClock } from "../../src/units.ts";
import { START } from "../fixtures.ts";

const HOUR = 3_600_000;

describe("the keys on disk", () => {
  it("are read back unchanged", async () => {
    const folder = join(newFolder(), "keys");
    expect(await readKeys(folder)).toEqual([]);
    const made = [await addKey(folder, START), await addKey(folder, unixMillis(START + 1))];
    const found = [...(await readKeys(folder))].sort((a, b) => a.signsFrom - b.signsFrom);
    expect(found).toEqual(made);
    for (const name of await readdir(folder)) {
      expect((await stat(join(folder, name))).mode & 0o777).toBe(0o600);
    }
  });

  it("ignore hidden files from a Mac, and name a key that cannot be read", async () => {
    const folder = join(newFolder(), "keys");
    await readKeys(folder);
    const key = await addKey(folder, START);
    await writeFile(join(folder, `._${key.kid}.key.json`), "\0\x05", { mode: 0o600 });
    expect(await readKeys(folder)).toEqual([key]);
    await writeFile(join(folder, "cut.key.json"), "{", { mode: 0o600 });
    await expect(readKeys(folder)).rejects.toThrow("cut.key.json cannot be read");
  });

  it("ignore the leftovers of a killed process, which are deleted later", async () => {
    const folder = join(newFolder(), "keys");
    await readKeys(folder);
    const key = await addKey(folder, START);
    const [old, fresh] = [".old.tmp", ".fresh.tmp"];
    for (const name of [old, fresh]) await writeFile(join(folder, name), "{half a k");
    const longAgo = new Date(Date.now() - HOUR);
    await utimes(join(folder, old), longAgo, longAgo);
    expect(await readKeys(folder)).toEqual([key]);
    await deleteKeys(folder, []);
    expect(await readdir(folder)).toEqual(expect.arrayContaining([fresh]));
    expect(await readdir(folder)).not.toContain(old);
  });

  it("are deleted by the server once their last token has expired, and no sooner", async () => {
    const dataDir = newFolder();
    const folder = join(dataDir, "keys");
    await readKeys(folder);
    const now = wallClock();
    const [ancient, old, current] = [
      await addKey(folder, unixMillis(now - 9 * HOUR)),
      await addKey(folder, unixMillis(now - 2 * HOUR)),
      await addKey(folder, unixMillis(now - HOUR / 12)),
    ];
    const config = readConfig({ QUORUMBOOK_AUTH_PORT: "0", QUORUMBOOK_AUTH_DATA: dataDir });
    const server = await createAuthServer({
      config,
      logger: false,
      onFatal: (error) => expect.unreachable(noteViolation("crash", error.message)),
    });
    await server.rereadKeys();
    await server.close();
    const kids = (await readKeys(folder)).map(({ kid }) => kid);
    expect(kids).toHaveLength(2);
    expect(kids).toEqual(expect.arrayContaining([old.kid, current.kid]));
    expect(kids).not.toContain(ancient.kid);
  });
});

describe("a secret on disk", () => {
  it("is created once under concurrent use, and only its owner can read it", async () => {
    const path = join(newFolder(), "keys", "some.secret");
    const made = await Promise.all(Array.from({ length: 8 }, () => readOrCreateSecret(path)));
    const [first] = made;
    expect(first).toHaveLength(32);
    for (const secret of [...made, await readOrCreateSecret(path)]) expect(secret).toEqual(first);
    expect((await stat(path)).mode & 0o777).toBe(0o600);
    expect(await readdir(join(path, ".."))).toEqual(["some.secret"]);
  });

  it("is refused if it is damaged or readable by others, and never quoted", async () => {
    const path = join(newFolder(), "keys", "some.secret");
    await readOrCreateSecret(path);
    const text = await readFile(path, "utf8");
    await chmod(path, 0o640);
    await expect(readOrCreateSecret(path)).rejects.toThrow(/mode must be 0600/);
    await chmod(path, 0o600);
    for (const damaged of ["", text.slice(0, 20), `${text}${text}`]) {
      await writeFile(path, damaged);
      const failure = await readOrCreateSecret(path).catch((error: unknown) => error);
      expect(failure).toMatchObject({ code: "KEY_STORE_FAILED" });
      expect(String(failure)).not.toContain(text.slice(0, 10));
    }
  });
});
