// @module-tag feature
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { Readable } from "node:stream";
import { describe, expect, it, onTestFinished } from "vitest";
import { adoptSettings, sharedSettings } from "../../src/cluster-machine/join/shared-settings.ts";
import { withChanges } from "../../src/cluster-machine/settings/held-settings.ts";
import { saveSettings } from "../../src/cluster-machine/settings/save-settings.ts";
import { settingsCommand } from "../../src/cluster-machine/settings/settings-command.ts";
import { writeHeldFile } from "../../src/cluster-machine/shared-values/held-files.ts";
import { loadEnvFile } from "../../src/config/env-file.ts";

const DATABASE = "mysql://book:p%40ss@db.example/book";
const RECEIPTS = "QUORUMBOOK_RECEIPT_KEY";
const isWindows = process.platform === "win32";

function newBook() {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-save-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [data, safe] = [join(folder, "data"), join(folder, "safe")];
  mkdirSync(data);
  mkdirSync(safe);
  const copy = join(safe, "copy.env");
  const put = (name: string, text: string) => {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return path;
  };
  const save = (settings: Record<string, string>, file = copy) =>
    saveSettings(settings, file, data, folder).join("\n");
  async function command(env: NodeJS.ProcessEnv) {
    let said = "";
    const terminal = { input: Readable.from([]), write: (text: string) => (said += text) };
    await settingsCommand(["save", copy], { ...env, QUORUMBOOK_DATA: data }, terminal);
    return said;
  }
  /** Loses the data folder, and moves the copy with its files into another folder. */
  function restore() {
    const heir = join(folder, "heir");
    rmSync(data, { recursive: true });
    renameSync(safe, heir);
    const env: NodeJS.ProcessEnv = {};
    loadEnvFile(env, join(heir, "copy.env"));
    const read = (path?: string | null) => readFileSync(resolve(heir, path!), "utf8");
    return { env, read, inUrl: (name: string) => read(new URL(env["DATABASE_URL"]!).searchParams.get(name)) };
  }
  return { folder, data, safe, copy, put, save, command, restore };
}

describe("settings save", () => {
  it("copies the files that settings set has stored, for their owner only, and names them", async () => {
    const { data, safe, put, command, restore } = newBook();
    const url = `${DATABASE}?galera=a,b&tls-ca=${put("ca.pem", "authority")}&server-key=${put("db.pem", "server")}`;
    writeHeldFile(
      data,
      "values.json",
      JSON.stringify({ revision: 1, values: withChanges({}, { DATABASE_URL: url }) }),
    );
    const said = await command({});
    expect(readdirSync(safe)).toHaveLength(3);
    for (const name of readdirSync(safe)) {
      expect(said).toContain(join(safe, name));
      if (!isWindows) expect(statSync(join(safe, name)).mode & 0o777).toBe(0o600);
    }
    const { env, inUrl } = restore();
    expect([inUrl("tls-ca"), inUrl("server-key")]).toEqual(["authority", "server"]);
    expect(env["DATABASE_URL"]).toContain(`${DATABASE}?`);
    expect(new URL(env["DATABASE_URL"]!).searchParams.get("galera")).toBe("a,b");
  });

  it("copies the files that a machine got when it joined", async () => {
    const { folder, data, put, command, restore } = newBook();
    const first = {
      DATABASE_URL: `${DATABASE}?tls-ca=${put("first/ca.pem", "authority")}`,
      AWS_SHARED_CREDENTIALS_FILE: put("first/aws", "login"),
      [RECEIPTS]: put("first/receipts.pem", "receipts"),
    };
    await command(adoptSettings(sharedSettings(first, join(folder, "first")), data));
    const { env, read, inUrl } = restore();
    expect([inUrl("tls-ca"), read(env["AWS_SHARED_CREDENTIALS_FILE"]), read(env[RECEIPTS])]).toEqual([
      "authority",
      "login",
      "receipts",
    ]);
  });

  it("copies the file of each setting that the reference describes as a PEM file or as credentials", () => {
    const reference = readFileSync(
      new URL("../../../../docs/reference/settings.md", import.meta.url),
      "utf8",
    );
    const names = reference.match(
      /(?<=^\| `)\w+(?=` \|[^|]*\| (?:PEM file|credentials file|file of credentials))/gm,
    )!;
    expect(names.length).toBeGreaterThanOrEqual(9);
    const { put, save, restore } = newBook();
    for (const name of names) put(`data/${name}`, name);
    save(Object.fromEntries(names.map((name) => [name, `./data/${name}`])));
    const { env, read } = restore();
    expect(names.map((name) => read(env[name]))).toEqual(names);
  });

  it.skipIf(isWindows)("follows links into the data folder and out of it", () => {
    const { folder, data, put, save, restore } = newBook();
    symlinkSync(put("data/key", "inside"), join(folder, "inward"));
    symlinkSync(put("etc/aws", "outside"), join(data, "outward"));
    save({ [RECEIPTS]: join(folder, "inward"), AWS_SHARED_CREDENTIALS_FILE: join(data, "outward") });
    const { env, read } = restore();
    expect([read(env[RECEIPTS]), read(env["AWS_SHARED_CREDENTIALS_FILE"])]).toEqual(["inside", "outside"]);
  });

  it("leaves the paths of other files as they are, and lists them", () => {
    const { safe, put, save, restore } = newBook();
    const ca = put("data-certificates/ca.pem", "authority");
    const settings = {
      DATABASE_URL: `${DATABASE}?tls-ca=${ca}`,
      [RECEIPTS]: "keys/gone.pem",
      AWS_SHARED_CREDENTIALS_FILE: "",
    };
    expect(save(settings)).toContain(
      `same paths:\n  ${ca} (DATABASE_URL)\n  keys/gone.pem (${RECEIPTS}, not found`,
    );
    expect(readdirSync(safe)).toEqual(["copy.env"]);
    expect(restore().env).toEqual(settings);
  });

  it("copies a file next to the settings under its own name, as a restored book has them", () => {
    const { put, save, restore } = newBook();
    put("receipts.pem", "receipts");
    save({ [RECEIPTS]: "receipts.pem" });
    const { env, read } = restore();
    expect([env[RECEIPTS], read("receipts.pem")]).toEqual(["receipts.pem", "receipts"]);
  });

  it("takes another name if an unrelated file has that one", () => {
    const { put, save, restore } = newBook();
    put("receipts.pem", "receipts");
    put("safe/receipts.pem", "unrelated");
    save({ [RECEIPTS]: "receipts.pem" });
    const { env, read } = restore();
    expect([read(env[RECEIPTS]), read("receipts.pem")]).toEqual(["receipts", "unrelated"]);
  });

  it("shares an unchanged file with an earlier copy, and keeps the file of that copy after a change", () => {
    const { safe, put, save, restore } = newBook();
    save({ [RECEIPTS]: put("data/key", "old") });
    save({ [RECEIPTS]: put("data/key", "old") }, join(safe, "second.env"));
    expect(readdirSync(safe)).toHaveLength(3);
    save({ [RECEIPTS]: put("data/key", "new") }, join(safe, "third.env"));
    expect(readdirSync(safe)).toHaveLength(5);
    const { env, read } = restore();
    expect(read(env[RECEIPTS])).toBe("old");
  });

  it("changes nothing if a name is taken, or a file in the data folder is missing", () => {
    const { data, safe, copy, put, save } = newBook();
    const settings = { [RECEIPTS]: put("data/key", "receipts") };
    expect(() => save({ ...settings, QUORUMBOOK_NATS_CREDS: join(data, "gone") })).toThrow(
      /nothing was saved.*NATS_CREDS/,
    );
    writeFileSync(copy, "mine");
    expect(() => save(settings)).toThrow(`${copy} must be a new file`);
    expect([readdirSync(safe), readFileSync(copy, "utf8")]).toEqual([["copy.env"], "mine"]);

    rmSync(copy);
    const companion = save(settings).split("\n").at(-1)!.trim();
    rmSync(copy);
    writeFileSync(companion, "mine");
    expect(() => save(settings)).toThrow(`${companion} must be a new file`);
    expect([readdirSync(safe), readFileSync(companion, "utf8")]).toEqual([[basename(companion)], "mine"]);
  });

  it("does not blame an existing file if the folder is missing", () => {
    const { safe, save } = newBook();
    const copy = join(safe, "unmounted", "copy.env");
    expect(() => save({ PORT: "8080" }, copy)).toThrow(`${copy} cannot be written: ENOENT`);
  });
});
