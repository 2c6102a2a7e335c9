// @module-tag feature
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { createBackupKey } from "@quorumbook/server-kit";
import { describe, expect, it, onTestFinished } from "vitest";
import { bookSettings } from "../../src/cluster-machine/settings/book-settings.ts";
import { writeHeldFile } from "../../src/cluster-machine/shared-values/held-files.ts";
import { loadEnvFile } from "../../src/config/env-file.ts";
import { initCommand } from "../../src/init/init-command.ts";

const KEY = "QUORUMBOOK_BACKUP_KEY";
const [ann, bob] = await Promise.all([createBackupKey(), createBackupKey()]);
const keyText = (key: typeof ann) => `# public key: ${key.publicKey}\n${key.privateKey}\n`;

function newBook(settings?: string | Buffer, running?: NodeJS.ProcessEnv) {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-init-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [file, keyFile, data] = [
    join(folder, "quorumbook.env"),
    join(folder, "backup.key"),
    join(folder, "data"),
  ];
  if (settings !== undefined) writeFileSync(file, settings);
  /** With `typed`, a person answers the question for the place. */
  async function init(place: string | undefined, env: NodeJS.ProcessEnv = {}, typed?: string) {
    const words = "--force --kind club --name A --game money --currency EUR --feeds none".split(" ");
    if (typed === undefined) words.push("--yes", ...(place === undefined ? [] : ["--backup", place]));
    const input = Object.assign(Readable.from([`none\n${typed}\n`]), { isTTY: typed !== undefined });
    const output = new PassThrough();
    await initCommand(words, { QUORUMBOOK_DATA: data, ...env }, { input, output }, file, {
      ...bookSettings,
      ...(running && { running: async () => running }),
    });
    const written: NodeJS.ProcessEnv = {};
    loadEnvFile(written, file);
    return {
      key: written[KEY],
      place: written["QUORUMBOOK_BACKUP_URL"],
      said: String(output.read(output.readableLength)),
    };
  }
  const hold = (key: string) =>
    writeHeldFile(data, "values.json", JSON.stringify({ revision: 1, values: { [KEY]: key } }));
  const found = () => {
    mkdirSync(data);
    writeFileSync(join(data, "quorumbook.json"), "{}");
  };
  return { folder, file, keyFile, data, init, hold, found };
}

describe("the backup key of init", () => {
  it("is new the first time", async () => {
    const { init, keyFile } = newBook();
    const { key, said } = await init("/mnt/a");
    expect(readFileSync(keyFile, "utf8")).toContain(`# public key: ${key}\n`);
    expect(said).toContain(`Created a new backup key: ${key}\nMove ${keyFile} to two safe places`);
  });

  describe.each([
    ["is present", keyText(ann), /Move .*backup\.key/],
    ["is present with an older key before it", keyText(bob) + keyText(ann), /Move .*backup\.key/],
    ["was moved away", undefined, /private key that you saved earlier/],
    ["holds another key", keyText(bob), /Warning: .*backup\.key holds another key/],
    ["names no public key", ann.privateKey, /Warning: .*backup\.key names no public key/],
  ])("when backup.key %s", (_, text, advice) => {
    it.each([
      ["/mnt/a", false],
      ["/mnt/b", false],
      ["/mnt/a", true],
      ["s3://bucket/b", true],
    ])("is kept for the place %s, at a terminal: %s", async (place, isTTY) => {
      const { init, keyFile, file } = newBook(`QUORUMBOOK_BACKUP_URL=/mnt/a\n${KEY}=${ann.publicKey}\n`);
      if (text !== undefined) writeFileSync(keyFile, text);
      const { said, ...written } = await init(place, {}, isTTY ? place : undefined);
      expect(written).toEqual({ key: ann.publicKey, place });
      expect(existsSync(keyFile) ? readFileSync(keyFile, "utf8") : undefined).toBe(text);
      expect(said).toContain(`Kept the backup key from ${file}: ${ann.publicKey}`);
      expect(said).toMatch(advice);
    });
  });

  it.each([
    [undefined, "/mnt/a"],
    ["", "/mnt/a"],
    ["none", undefined],
  ])("outlasts an init with the answer %j, after which the backup goes to %j", async (typed, place) => {
    const { init, keyFile } = newBook();
    const { key } = await init("/mnt/a");
    rmSync(keyFile);
    expect(await init(undefined, {}, typed)).toMatchObject({ key, place });
    expect(await init("/mnt/a")).toMatchObject({ key });
  });

  it("comes from the newest saved file if an older release has dropped it, but not for a new book", async () => {
    const { init, file, found } = newBook("PORT=9000\n");
    writeFileSync(`${file}.before-2026-01-01`, `${KEY}=${bob.publicKey}\n`);
    writeFileSync(`${file}.before-2026-02-01`, `${KEY}=${ann.publicKey}\n`);
    writeFileSync(`${file}.before-2026-03-01`, "PORT=9000\n");
    found();
    expect(await init("/mnt/a")).toMatchObject({ key: ann.publicKey });

    const other = newBook();
    writeFileSync(`${other.file}.before-2026-02-01`, `${KEY}=${ann.publicKey}\n`);
    expect((await other.init("/mnt/a")).said).toContain("Created a new backup key");
  });

  it.each([
    [
      "with several keys",
      `${KEY}="${ann.publicKey}, ${bob.publicKey}"`,
      `${ann.publicKey}, ${bob.publicKey}`,
    ],
    ["with a later line", `${KEY}=${bob.publicKey}\r\nexport ${KEY}=${ann.publicKey}\r\n`, ann.publicKey],
    ["with a wrong line", `PORT 9000\n${KEY}=${ann.publicKey}\nEDITOR=vi\n`, ann.publicKey],
    ["in UTF-16", Buffer.from(`\uFEFF${KEY}=${ann.publicKey}\r\n`, "utf16le"), ann.publicKey],
  ])("is kept from a file %s", async (_, text, key) => {
    expect(await newBook(text).init("/mnt/a")).toMatchObject({ key });
  });

  it.each([undefined, `${KEY}=${bob.publicKey}\n`])(
    "is that of settings set, with the file %j",
    async (text) => {
      const { init, hold, keyFile } = newBook(text);
      hold(ann.publicKey);
      const { key, said } = await init("/mnt/a");
      expect([key, existsSync(keyFile)]).toEqual([ann.publicKey, false]);
      expect(said).toContain("Kept the backup key from the cluster's settings");
    },
  );

  it("is found in the data folder that only the old file names", async () => {
    const { init, hold, file, data } = newBook();
    writeFileSync(file, `QUORUMBOOK_DATA='${data}'\n`);
    hold(ann.publicKey);
    expect(await init("/mnt/a", { QUORUMBOOK_DATA: undefined })).toMatchObject({ key: ann.publicKey });
  });

  it("is that of the running book, if only its environment has one", async () => {
    expect(await newBook("PORT=9000\n", { [KEY]: ann.publicKey }).init("/mnt/a")).toMatchObject({
      key: ann.publicKey,
    });
  });

  it("is that of backup.key, if no setting names one", async () => {
    const { init, keyFile } = newBook();
    writeFileSync(keyFile, keyText(ann));
    expect((await init("/mnt/a")).said).toContain(`Kept the backup key from ${keyFile}: ${ann.publicKey}`);
  });

  it("gives way to the variable, with a warning if a key is replaced or the cluster's key wins", async () => {
    const { init, hold } = newBook(`${KEY}=${ann.publicKey}\n`);
    const both = `${ann.publicKey},${bob.publicKey}`;
    expect(await init("/mnt/a", { [KEY]: both })).toMatchObject({
      key: both,
      said: expect.not.stringContaining("it replaces"),
    });
    expect(await init("/mnt/a", { [KEY]: bob.publicKey })).toMatchObject({
      key: bob.publicKey,
      said: expect.stringContaining(`Warning: it replaces ${ann.publicKey}.`),
    });
    hold(ann.publicKey);
    expect((await init("/mnt/a", { [KEY]: bob.publicKey })).said).toMatch(
      /still uses .*settings set BACKUP_KEY/,
    );
  });

  it.each([ann.publicKey.slice(0, -1), ann.privateKey])(
    "is neither replaced nor shown if it is wrong (%#)",
    async (key) => {
      const { init, folder } = newBook(`${KEY}=${key}\n`);
      const { message } = await init("/mnt/a").catch((error) => error);
      expect(message).toMatch(/is not a public key/);
      expect(message).not.toContain(key);
      expect(readdirSync(folder)).toEqual(["quorumbook.env"]);
      expect((await init(undefined)).said).toContain(`settings of the old one: ${KEY}.`);
    },
  );

  it("reminds a book that gets a new key of its earlier backups", async () => {
    const { init, found } = newBook();
    found();
    expect((await init("/mnt/a")).said).toMatch(/Created a new backup key.*keep their key too/s);
  });
});
