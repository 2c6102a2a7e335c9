// Files that settings name, as editors save them.
import { generateKeyPairSync } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readConfig } from "@quorumbook/node-server";
import { afterAll, describe, expect, it } from "vitest";
import { readGatewaySettings } from "@quorumbook/entry-point";

const folder = mkdtempSync(join(tmpdir(), "quorumbook-settings-"));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(content: string | Buffer): string {
  const path = join(folder, "file");
  writeFileSync(path, content);
  return path;
}

const nodesIn = (content: string | Buffer) =>
  readGatewaySettings({
    QUORUMBOOK_GATEWAY_PORT: "80",
    QUORUMBOOK_GATEWAY_AUTH: "auth:81",
    QUORUMBOOK_GATEWAY_NODES_FILE: saved(content),
  }).nodes;

describe.each<[string, (text: string) => string | Buffer]>([
  ["CRLF", (text) => text.replaceAll("\n", "\r\n")],
  ["CR", (text) => text.replaceAll("\n", "\r")],
  ["a byte-order mark", (text) => `\uFEFF${text}`],
  ["UTF-16 LE", (text) => Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["UTF-16 BE", (text) => Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
  ["indented lines", (text) => `\n${text}\n`.replaceAll("\n", " \n\t")],
  ["a comment", (text) => `# made on Monday\n${text}`],
])("a file with %s", (_way, save) => {
  it("gives the list of nodes", () => {
    expect(nodesIn(save("node_1:8090\n\n[::1]:8091\n"))).toEqual([
      { host: "node_1", port: 8090 },
      { host: "::1", port: 8091 },
    ]);
  });

  it("gives a node its PEM key", () => expect(readsKey(save)).toBe(true));
});

it.each<[string, (text: string) => string | Buffer]>([
  ["a zero byte at its end", (text) => `${text}\0`],
  [
    "attributes in Latin-1",
    (text) => Buffer.from(`Bag Attributes\n  friendlyName: Bücher\n${text}`, "latin1"),
  ],
])("a PEM file may have %s, as OpenSSL allows", (_way, save) => expect(readsKey(save)).toBe(true));

function readsKey(save: (text: string) => string | Buffer): boolean {
  const { privateKey } = generateKeyPairSync("ed25519");
  const { receiptKey } = readConfig({
    QUORUMBOOK_NODE_ID: "a",
    QUORUMBOOK_PEERS: "a=127.0.0.1:1",
    QUORUMBOOK_RAFT_PORT: "1",
    QUORUMBOOK_HTTP_PORT: "2",
    QUORUMBOOK_NODE_DATA: folder,
    QUORUMBOOK_CLUSTER_ID: "book",
    QUORUMBOOK_JWKS_URL: "http://127.0.0.1:3/",
    QUORUMBOOK_RECEIPT_KEY: saved(save(privateKey.export({ format: "pem", type: "pkcs8" }))),
  });
  return receiptKey.equals(privateKey);
}

it.each([
  ["", /the file is empty/],
  ["# none yet", /lists no node/],
  ["http://node1:8090", /"http:..node1:8090" must be host:port/],
  ["node1:80a", /"80a" must be a port/],
  [Buffer.from("köln:8090", "latin1"), /line 1 is not UTF-8/],
])("the list of nodes %j is refused with its cause", (content, cause) => {
  expect(() => nodesIn(content)).toThrow(cause);
});
