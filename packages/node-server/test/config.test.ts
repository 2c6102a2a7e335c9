import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { ConfigError } from "@quorumbook/server-kit";
import { readConfig, receiptKeyPem } from "../src/config.ts";

const good = {
  QUORUMBOOK_NODE_ID: "node1",
  QUORUMBOOK_HTTP_PORT: "8091",
  QUORUMBOOK_RAFT_PORT: "8101",
  QUORUMBOOK_PEERS: "node1=127.0.0.1:8101,node2=127.0.0.1:8102",
  QUORUMBOOK_NODE_DATA: "/tmp/data",
  QUORUMBOOK_CLUSTER_ID: "test",
  QUORUMBOOK_JWKS_URL: "http://127.0.0.1:8081/api/auth/.well-known/jwks.json",
};

describe("the configuration", () => {
  it("needs no more than the required variables", () => {
    const config = readConfig(good);
    expect(config).toMatchObject({
      nodeId: "node1",
      host: "127.0.0.1",
      httpPort: 8091,
      issuer: "quorumbook",
      audience: "quorumbook",
      bankroll: 100_000_000,
      fund: 0,
      rateLimit: 1,
      apiOrigins: [],
      connectionsPerAddress: 500,
      trustedProxies: [],
      sockets: "auto",
      clusterSecret: undefined,
      raftTls: undefined,
      join: false,
    });
    expect([...config.peers.keys()]).toEqual(["node1", "node2"]);
  });

  it.each([
    ["QUORUMBOOK_API_ORIGINS", "*"],
    ["QUORUMBOOK_API_ORIGINS", "https://club.example/odds"],
    ["QUORUMBOOK_NODE_ID", ""],
    ["QUORUMBOOK_NODE_ID", "node 1"],
    ["QUORUMBOOK_HTTP_PORT", undefined],
    ["QUORUMBOOK_HTTP_PORT", "65536"],
    ["QUORUMBOOK_HTTP_PORT", "-1"],
    ["QUORUMBOOK_RAFT_PORT", "x"],
    ["QUORUMBOOK_PEERS", "node2=127.0.0.1:8102"],
    ["QUORUMBOOK_PEERS", "node1=127.0.0.1:8101,node1=127.0.0.1:8102"],
    ["QUORUMBOOK_PEERS", "node1"],
    ["QUORUMBOOK_PEERS", "node1=nowhere"],
    ["QUORUMBOOK_JOIN", "yes"],
    ["QUORUMBOOK_PEER_URLS", "node2=ftp://x"],
    ["QUORUMBOOK_NODE_DATA", undefined],
    ["QUORUMBOOK_CLUSTER_ID", undefined],
    ["QUORUMBOOK_JWKS_URL", "not a url"],
    ["QUORUMBOOK_JWKS_URL", "file:///etc/passwd"],
    ["QUORUMBOOK_BANKROLL", "0"],
    ["QUORUMBOOK_BANKROLL", "1.5"],
    ["QUORUMBOOK_FUND", "100000001"],
    ["QUORUMBOOK_BANKROLL", "100000000001"],
    ["QUORUMBOOK_SECOND_PERSON", "settle,viod"],
    ["QUORUMBOOK_RATE_LIMIT", "-1"],
    ["QUORUMBOOK_CONNECTIONS_PER_ADDRESS", "0"],
    ["QUORUMBOOK_HOST", "not a host"],
    ["QUORUMBOOK_TRUSTED_PROXIES", "10.0.0.1,proxy"],
    ["QUORUMBOOK_TRUSTED_PROXIES", "10.0.0.0/33"],
    ["QUORUMBOOK_SOCKETS", "carrier pigeon"],
    ["QUORUMBOOK_LOG_LEVEL", "loud"],
    ["QUORUMBOOK_RAFT_TLS_KEY", "/nowhere/key.pem"],
    ["QUORUMBOOK_LOG", "kafka://127.0.0.1:9092"],
    ["QUORUMBOOK_LOG", "nats://127.0.0.1:port"],
    ["QUORUMBOOK_LOG", "nats://user:word@127.0.0.1:4222"],
  ])("is refused naming the variable: %s=%s", (variable, value) => {
    const read = (): unknown => readConfig({ ...good, [variable]: value });
    expect(read).toThrow(ConfigError);
    expect(read).toThrow(variable);
  });

  it("needs all three TLS files of the Raft transport", () => {
    const tls = {
      QUORUMBOOK_RAFT_TLS_KEY: import.meta.filename,
      QUORUMBOOK_RAFT_TLS_CERT: import.meta.filename,
      QUORUMBOOK_RAFT_TLS_CA: import.meta.filename,
    };
    const { raftTls } = readConfig({ ...good, ...tls });
    expect(raftTls?.key).toContain("needs no more than the required variables");
    expect(raftTls).toEqual({ key: raftTls?.key, cert: raftTls?.key, ca: raftTls?.key });
    for (const missing of Object.keys(tls)) {
      expect(() => readConfig({ ...good, ...tls, [missing]: "" })).toThrow(missing);
    }
  });

  it("reads NATS servers and credentials, and needs no Raft settings", () => {
    const rest = { ...good, QUORUMBOOK_RAFT_PORT: "", QUORUMBOOK_PEERS: "" };
    const nats = {
      QUORUMBOOK_LOG: "tls://a:4222,tls://b:4222,[::1]:4222",
      QUORUMBOOK_NATS_USER: "book",
      QUORUMBOOK_NATS_PASSWORD: "hush",
      QUORUMBOOK_NATS_TLS_CA: import.meta.filename,
    };
    const config = readConfig({ ...rest, ...nats });
    expect(config.peers.size).toBe(0);
    expect(config.nats).toMatchObject({
      servers: ["a:4222", "b:4222", "[::1]:4222"],
      replicas: 3,
      user: "book",
      password: "hush",
      token: undefined,
    });
    expect(config.nats?.tls?.ca).toContain("needs no Raft settings");
    const plain = { ...rest, QUORUMBOOK_LOG: "nats://a:4222" };
    expect(readConfig(plain).nats?.tls).toBeUndefined();
    for (const [variable, value] of [
      ["QUORUMBOOK_NATS_REPLICAS", "2"],
      ["QUORUMBOOK_NATS_CREDS", "/nowhere/user.creds"],
      ["QUORUMBOOK_NATS_TLS_CERT", import.meta.filename],
    ]) {
      expect(() => readConfig({ ...plain, [variable as string]: value })).toThrow(variable);
    }
  });
});

describe("the cluster's secret", () => {
  const long = "s".repeat(32);

  it.each(["", "hush"])("may be %j only on loopback", (secret) => {
    const env = { ...good, QUORUMBOOK_CLUSTER_SECRET: secret };
    expect(readConfig({ ...env, QUORUMBOOK_HOST: "::1" }).host).toBe("::1");
    expect(() => readConfig({ ...env, QUORUMBOOK_HOST: "0.0.0.0" })).toThrow(/SECRET.*32 characters/);
  });

  it("can be changed once the receipt key is saved, which then stays the same", () => {
    const folder = mkdtempSync(join(tmpdir(), "receipt-key-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const before = { ...good, QUORUMBOOK_CLUSTER_SECRET: "hush" };
    const during = {
      ...good,
      QUORUMBOOK_HOST: "0.0.0.0",
      QUORUMBOOK_CLUSTER_SECRET: long,
      QUORUMBOOK_CLUSTER_SECRET_OTHER: "hush",
    };
    expect(() => readConfig(during)).toThrow(/--print-receipt-key/);
    const file = join(folder, "key.pem");
    writeFileSync(file, receiptKeyPem(before));
    const config = readConfig({ ...during, QUORUMBOOK_RECEIPT_KEY: file });
    expect(config).toMatchObject({ clusterSecret: long, clusterSecretOther: "hush" });
    expect(config.receiptKey.equals(readConfig(before).receiptKey)).toBe(true);
  });
});

it("leaves the archive's age to the book, unless the setting names one", () => {
  const policyOf = (days: string) => readConfig({ ...good, QUORUMBOOK_ARCHIVE_DAYS: days }).archive?.policy;
  expect(["", "30", "never"].map(policyOf)).toEqual([{}, { ageMs: 30 * 86_400_000 }, undefined]);
});
