import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { createBackupKey } from "@quorumbook/server-kit";
import { newFolder } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { seal } from "../../src/cluster-machine/shared-values/seal.ts";
import { withChanges, withHeld } from "../../src/cluster-machine/settings/held-settings.ts";
import { readChanges } from "../../src/cluster-machine/settings/read-changes.ts";
import { digestsOf, shownValue, withoutSecrets } from "../../src/cluster-machine/settings/secret-parts.ts";

const set = (words: string, input = "") =>
  readChanges("set", words.split(" "), { input: Readable.from([input]), write: () => undefined });

test("values come from the words, or from one line of input each", async () => {
  expect(await set("aws_access_key_id site-name=a=b AWS_SECRET_ACCESS_KEY", "id\r\nhush#=")).toEqual({
    AWS_ACCESS_KEY_ID: "id",
    QUORUMBOOK_SITE_NAME: "a=b",
    AWS_SECRET_ACCESS_KEY: "hush#=",
  });
});

test.each([
  ["SMTP_ULR=hush", "Did you mean QUORUMBOOK_SMTP_URL?"],
  ["SMTP_URL smtp://a:hush@b", "word 2 does not name a setting"],
  ["NODE_OPTIONS=hush", "word 1 does not name a setting"],
  ["PORT=1", "belongs to one machine"],
  ["KEYS_SECRET=hush", "the cluster makes"],
  ["RULES={}", "only to a new book"],
  ["SMTP_URL", "use unset"],
  ["HSTS=off hsts=host", "named twice"],
  ["SITE_NAME=hush\nPORT=1", "one line"],
])("%j is refused without its value", async (words, why) => {
  await expect(set(words)).rejects.toThrow(why);
  await expect(set(words)).rejects.not.toThrow(/hush/i);
});

test.each([
  ["DATABASE_URL", "mysql://book:hu@sh@db/book?tls=off", "mysql://book:***@db/book?tls=off"],
  ["DATABASE_URL", "book:hush@db", "***"],
  ["QUORUMBOOK_SMTP_URL", "smtp://mail?auth.pass=hush", "smtp://mail?auth.pass=***"],
  ["QUORUMBOOK_LOG", "nats://hush@server", "nats://***@server"],
  ["QUORUMBOOK_ODDS_API_KEY", "hush", "***"],
  ["QUORUMBOOK_ODS_API_KEY", "hush", "***"],
  ["AWS_DEFAULT_REGION", "eu", "eu"],
  ["AWS_SESSION_TOKEN", "hush", "***"],
  ["QUORUMBOOK_PASSWORD_LENGTH", "12", "12"],
])("a listing shows %s=%s as %s", (name, value, shown) => {
  expect(shownValue(name, value)).toBe(shown);
});

test("a setting that is unset overrules the machine's own, and one that is released does not", () => {
  const own = { QUORUMBOOK_HSTS: "off", AWS_REGION: "own", PORT: "1" };
  const values = withChanges(
    { AWS_REGION: "held", salt: "hush" },
    { QUORUMBOOK_HSTS: "", AWS_REGION: undefined },
  );
  expect(withHeld(own, values, "")).toEqual({ AWS_REGION: "own", PORT: "1" });
});

test("a database's authority travels with its address, and leaves with it", () => {
  const file = join(newFolder(), "ca.pem");
  writeFileSync(file, "the authority");
  const values = withChanges({}, { DATABASE_URL: `mysql://db/book?tls-ca=${file}` });
  const elsewhere = newFolder();
  const copy = String(
    new URL(withHeld({}, values, elsewhere)["DATABASE_URL"] ?? "").searchParams.get("tls-ca"),
  );
  expect([copy.startsWith(elsewhere), readFileSync(copy, "utf8")]).toEqual([true, "the authority"]);
  expect(withChanges(values, { DATABASE_URL: undefined })).toEqual({});
});

test("another login is the same database, and another spelling the same password", () => {
  const of = (url: string, salt = "salt") => digestsOf({ DATABASE_URL: `mysql://${url}` }, salt);
  expect(of("a:x@db/book").settings).toEqual(of("b:y@db/book").settings);
  expect(of("a:x@db/book").settings).not.toEqual(of("a:x@db/other").settings);
  expect(of("a:x@db/book").passwords).toEqual(of("a:%78@db/book?tls=off").passwords);
  expect(of("a:x@db/book").passwords).not.toEqual(of("a:x@db/book", "pepper").passwords);
});

test("a quoted refusal loses each password in each spelling, and nothing else", () => {
  const env = {
    DATABASE_URL: "mysql://a:p%40ss@db",
    AWS_SECRET_ACCESS_KEY: "hush",
    AWS_SESSION_TOKEN: "",
    AWS_REGION: "eu",
  };
  expect(withoutSecrets("mysql://a:p%40ss@db p%40ss p@ss hush eu", env)).toBe("*** *** *** *** eu");
});

test("any other address counts as a whole", () => {
  const of = (region: string) => digestsOf({ QUORUMBOOK_BACKUP_URL: `s3://book?region=${region}` }, "salt");
  expect(of("eu")).not.toEqual(of("us"));
});

test("a file of credentials counts as a password if it exists, and no key overrules it", () => {
  const file = join(newFolder(), "credentials");
  const namesWith = (more = {}) =>
    Object.keys(digestsOf({ AWS_SHARED_CREDENTIALS_FILE: file, ...more }, "salt").passwords ?? {});
  expect(namesWith()).toEqual([]);
  writeFileSync(file, "a login");
  expect([namesWith(), namesWith({ AWS_ACCESS_KEY_ID: "id" })]).toEqual([["AWS_SECRET_ACCESS_KEY"], []]);
});

test("a cluster seals up to 36864 bytes", async () => {
  const { publicKey } = await createBackupKey();
  const sealed = (bytes: number) => seal({ a: "x".repeat(bytes - '{"a":""}'.length) }, [publicKey]);
  await expect(sealed(36_864)).resolves.toBeTypeOf("string");
  await expect(sealed(36_865)).rejects.toThrow("not 36865");
});
