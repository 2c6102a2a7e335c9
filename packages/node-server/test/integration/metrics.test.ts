// Nodes export every metric that the dashboard and the alerts use, except auth-server's.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { SocketClient } from "./support/socket-client.ts";
import { startMemoryNode, type TestNode } from "../support/memory-node.ts";

const deploy = (name: string): string =>
  readFileSync(join(import.meta.dirname, "../../../../deploy", name), "utf8");

let node: TestNode;
/** Labels by name of the figure, as `/metrics` tells them. */
const told = new Map<string, Set<string>>();

beforeAll(async () => {
  node = await startMemoryNode();
  const port = await node.node.listen("127.0.0.1", 0);
  const gameId = await node.openGame();
  await node.post(
    "/api/bets",
    { gameId, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" },
    { as: "ann" },
  );
  await node.call("PUT", "/api/feeds/a", { as: "admin", body: { nextAt: "2026-11-22T12:01:00Z" } });
  const socket = await SocketClient.connect(port);
  for (let sent = 0; sent < 10; sent += 1) socket.send({ type: "nonsense" });
  await socket.closed;
  const { text } = await node.get("/metrics");
  for (const line of text.split("\n")) {
    // Without a backup or an archive, their figures have names but no values.
    const found = /^(?:# TYPE (?=quorumbook_(?:backup_|job_|problems)))?([a-z_0-9]+)(?:\{(.*)\})? /.exec(
      line,
    );
    if (found === null) continue;
    const [, name = "", labels = ""] = found;
    const known = told.get(name) ?? new Set();
    for (const [, label = ""] of labels.matchAll(/([a-z_]+)="/g)) known.add(label);
    told.set(name, known);
  }
});
afterAll(() => node.close());

it("counts a gateway's report of its refusals once, however often it comes", async () => {
  for (const report of ["first 1000 3", "first 1000 3", "second 9 0", "third -1 x"]) {
    const { headers } = await node.get("/readyz", { headers: { "quorumbook-queue-refusals": report } });
    expect(headers["quorumbook-queue-refusals"]).toBe("counted");
  }
  expect((await node.get("/metrics")).text.match(/(?<=^quorumbook_queue_refusals_total).*/gm)).toEqual([
    '{kind="bet"} 1009',
    '{kind="handshake"} 3',
    '{kind="socket_bet"} 0',
  ]);
});

/** Labels that Prometheus and the recording rules add. */
const ADDED = new Set(["job", "instance", "node"]);
/** Figures that need another member, a disk or a backup. */
const NOT_IN_MEMORY = new Set([
  "quorumbook_backup_age_seconds",
  "quorumbook_job_failing_seconds",
  "quorumbook_problems",
  "quorumbook_raft_persist_seconds_bucket",
  "quorumbook_raft_leader_changes_total",
]);

const expressions: readonly (readonly [where: string, expr: string])[] = [
  ...[...deploy("grafana/quorumbook.json").matchAll(/"expr": "((?:[^"\\]|\\.)*)"/g)].map(
    ([, expr = ""]) => ["dashboard", JSON.parse(`"${expr}"`) as string] as const,
  ),
  ...[...deploy("prometheus/alerts.yml").matchAll(/^ +expr: (?!.*quorumbook_auth_)(.*)$/gm)].map(
    ([, expr = ""]) => ["alerts", expr] as const,
  ),
];

describe("the dashboard and the alerts", () => {
  it("contain queries", () => {
    expect(expressions.filter(([where]) => where === "dashboard").length).toBeGreaterThan(25);
    expect(expressions.filter(([where]) => where === "alerts").length).toBeGreaterThanOrEqual(10);
  });

  it.each(expressions)("%s: %s", (_where, expr) => {
    const names = [...expr.matchAll(/\b((?:quorumbook|process|nodejs)_[a-z_0-9]+)(?:\{([^}]*)\})?/g)];
    for (const [, name = "", selector = ""] of names) {
      expect([...told.keys()], expr).toContain(name);
      const labels = told.get(name) ?? new Set();
      if (NOT_IN_MEMORY.has(name)) continue;
      for (const [, label = ""] of selector.matchAll(/([a-z_]+) *!?=/g)) {
        expect(labels.has(label) || ADDED.has(label), `${label} of ${name}`).toBe(true);
      }
    }
    const all = new Set(names.flatMap(([, name = ""]) => [...(told.get(name) ?? [])]));
    const isWhole = names.every(([, name = ""]) => !NOT_IN_MEMORY.has(name));
    for (const [, by = ""] of expr.matchAll(/by \(([^)]*)\)/g)) {
      for (const label of by.split(/, */)) {
        expect(all.has(label) || ADDED.has(label) || !isWhole, `${label} of ${expr}`).toBe(true);
      }
    }
  });

  it("leave out no figure of the book or the log", () => {
    const asked = expressions.map(([, expr]) => expr).join("\n");
    const own = [...told.keys()].filter((name) => name.startsWith("quorumbook_"));
    const families = new Set(own.map((name) => name.replace(/_(bucket|sum|count)$/, "")));
    const unasked = [...families].filter((name) => !asked.includes(name));
    expect(unasked.toSorted()).toEqual([
      "quorumbook_archive_segments",
      "quorumbook_book_open_games",
      "quorumbook_book_unwritten_bets",
      "quorumbook_feed_last_success_seconds",
      "quorumbook_log_time_seconds",
    ]);
  });
});
