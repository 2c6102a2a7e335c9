import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { adoptSettings, sharedSettings } from "../../src/cluster-machine/join/shared-settings.ts";

const folder = mkdtempSync(join(tmpdir(), "quorumbook-shared-"));
afterAll(() => rmSync(folder, { recursive: true }));

it("hands over the book's settings, and nothing of the machine or its operator", () => {
  const book = {
    QUORUMBOOK_FEEDS: "openfootball",
    AWS_REGION: "eu",
    DATABASE_URL: "mysql://a:b%40@db/book?tls=off",
  };
  const own = {
    PORT: "9000",
    QUORUMBOOK_ADDRESS: "10.0.0.1",
    QUORUMBOOK_HSTS: "",
    QUORUMBOOK_DATA: "/srv",
    QUORUMBOOK_PASSWORD: "mine",
    QUORUMBOOK_ADMIN: "a:b",
    NODE_OPTIONS: "-r x",
  };
  expect(sharedSettings({ ...book, ...own }, folder)).toEqual({ variables: book, files: {} });
});

it("brings the files that settings name, and points the settings at the copies", () => {
  const [from, to] = [join(folder, "from"), join(folder, "to here")];
  mkdirSync(from);
  const bytes = Buffer.from("\uFEFFan authority", "utf16le");
  writeFileSync(join(from, "ca.pem"), bytes);
  writeFileSync(join(from, "receipts.key"), "a restored key");
  const shared = sharedSettings({ DATABASE_URL: `mysql://a:b@db/book?tls-ca=${join(from, "ca.pem")}` }, from);
  const sent = JSON.parse(JSON.stringify(shared)) as typeof shared;
  const copy = new URL(adoptSettings(sent, to)["DATABASE_URL"] ?? "").searchParams.get("tls-ca") ?? "";
  expect(copy.startsWith(to)).toBe(true);
  expect(readFileSync(copy)).toEqual(bytes);
  expect(readFileSync(join(to, "receipts.key"), "utf8")).toBe("a restored key");
});

it("brings a file that a variable names", () => {
  const file = join(folder, "credentials");
  writeFileSync(file, "a login");
  const { variables, files } = sharedSettings({ AWS_SHARED_CREDENTIALS_FILE: file }, folder);
  expect(files[variables["AWS_SHARED_CREDENTIALS_FILE"] ?? ""]).toBe("a login");
});
