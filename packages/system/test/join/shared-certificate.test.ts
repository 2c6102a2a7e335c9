import { existsSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { newFolder } from "@quorumbook/test-support";
import { expect, it, vi } from "vitest";
import { Authority } from "../../../raft-store/test/integration/certificates.ts";
import { CertificateStore, type StoredCertificate } from "../../src/caddy/certificate-store.ts";
import { mayOrder } from "../../src/cluster-machine/join/shared-certificate.ts";

const NAME = "bets.example";
const NOW = Date.UTC(2030, 0, 1);

/** It holds from an hour before that minute until an hour after it. */
function issuedAt(minute: number, name = NAME): StoredCertificate {
  const clock = vi.spyOn(Date, "now").mockReturnValue(NOW + minute * 60_000);
  const { cert, key } = new Authority().issue(name);
  clock.mockRestore();
  return { issuer: "acme.example-directory", crt: String(cert), key: String(key), json: "{}" };
}

const [older, newer] = [issuedAt(-1), issuedAt(0)];

it("keeps the newest certificate, in whichever order they come", () => {
  const store = new CertificateStore(newFolder(), NAME);
  for (const offered of [older, newer, older]) store.adopt(offered, NOW);
  expect(store.list(NOW)).toEqual([newer]);
});

it.each([
  ["is for another name", issuedAt(0, "other.example")],
  ["has ended", issuedAt(-60)],
  ["has not begun", issuedAt(61)],
  ["has another one's key", { ...newer, key: older.key }],
  ["lacks a file", { ...newer, json: "" }],
  ["names another folder", { ...newer, issuer: ".." }],
  ["is no object", null],
])("stores no certificate that %s", (_, offered) => {
  const folder = newFolder();
  new CertificateStore(folder, NAME).adopt(offered, NOW);
  expect(existsSync(join(folder, "caddy"))).toBe(false);
});

it("does not take back a key that the operator has deleted", () => {
  const folder = newFolder();
  const store = new CertificateStore(folder, NAME);
  store.adopt(older, NOW);
  rmSync(join(folder, "caddy/certificates", older.issuer, NAME, `${NAME}.key`));
  store.adopt(older, NOW);
  expect(store.list(NOW)).toEqual([]);
});

it("leaves Caddy's own lock alone, unless Caddy has abandoned it", () => {
  const folder = newFolder();
  const store = new CertificateStore(folder, NAME);
  const lock = join(folder, `caddy/locks/issue_cert_${NAME}.lock`);
  store.holdOrders();
  writeFileSync(lock, "{}");
  store.holdOrders();
  store.allowOrders();
  expect(readFileSync(lock, "utf8")).toBe("{}");
  utimesSync(lock, 0, 0);
  store.holdOrders();
  store.allowOrders();
  expect(existsSync(lock)).toBe(false);
});

it("gives each machine a turn, with half a minute between two, and lets a lone one order at any time", () => {
  const ids = ["a", "b", "c"];
  const peersOf = (own: string) => Object.fromEntries(ids.filter((id) => id !== own).map((id) => [id, ""]));
  const times = Array.from({ length: 16 }, (_, at) => at * 10_000);
  const whoMay = (now: number) =>
    ids.filter((nodeId) => mayOrder({ nodeId, peers: peersOf(nodeId) }, now)).join("") || ".";
  expect(times.map(whoMay).join("")).toBe("aa...bb...cc...a");
  expect(times.every((now) => mayOrder({ nodeId: "a", peers: {} }, now))).toBe(true);
});
