// Metrics for Prometheus.
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from "@prometheus-io/client";
import type { KeyRepository } from "../tokens/program-key.ts";
import type { WorkQueue } from "../passwords/work-queue.ts";

export interface Metrics {
  /** All metrics in the format of Prometheus. */
  readonly text: () => Promise<string>;
  readonly requests: Histogram<"method" | "route" | "status">;
  readonly logins: Counter<"outcome">;
  readonly registrations: Counter;
  readonly refreshReuses: Counter;
}

/** Each key is a series of its own. */
const KEYS_MAX = 100;

export function createMetrics(hashing: WorkQueue, keys: KeyRepository): Metrics {
  const registry = new Registry();
  let isScraped = false;
  const text = (): Promise<string> => {
    // Measuring the event loop wakes the process a hundred times a second, so it begins with the first scrape.
    if (!isScraped) collectDefaultMetrics({ register: registry });
    isScraped = true;
    return registry.metrics();
  };
  const registers = [registry];
  gauge(registry, "quorumbook_auth_hashes_running", "Password hashes being computed.", () => hashing.running);
  gauge(
    registry,
    "quorumbook_auth_hashes_waiting",
    "Requests waiting for their turn to hash a password.",
    () => hashing.waiting,
  );
  keyEnds(registry, keys);
  return {
    text,
    requests: new Histogram({
      name: "quorumbook_auth_request_seconds",
      help: "Request latency, by route.",
      labelNames: ["method", "route", "status"],
      buckets: [0.001, 0.005, 0.025, 0.1, 0.25, 0.5, 1, 2.5, 10],
      registers,
    }),
    logins: new Counter({
      name: "quorumbook_auth_logins_total",
      help: "Logins by outcome.",
      labelNames: ["outcome"],
      registers,
    }),
    registrations: new Counter({
      name: "quorumbook_auth_registrations_total",
      help: "Accounts registered.",
      registers,
    }),
    refreshReuses: new Counter({
      name: "quorumbook_auth_refresh_reuses_total",
      help: "Reused refresh tokens. Each one revoked its session.",
      registers,
    }),
  };
}

function keyEnds(registry: Registry, keys: KeyRepository): Gauge {
  return new Gauge({
    name: "quorumbook_auth_key_end_seconds",
    help: "When a staff API key that is in use expires, in seconds since 1970.",
    labelNames: ["key", "scope"],
    registers: [registry],
    async collect() {
      // While the database is away, the last values stay, and the other metrics can still be read.
      const used = await keys.listUsedByStaff(KEYS_MAX).catch(() => undefined);
      if (used === undefined) return;
      this.reset();
      for (const { id, scope, expiresAt } of used) this.set({ key: id, scope }, expiresAt / 1000);
    },
  });
}

function gauge(registry: Registry, name: string, help: string, read: () => number): Gauge {
  return new Gauge({
    name,
    help,
    registers: [registry],
    collect() {
      this.set(read());
    },
  });
}
