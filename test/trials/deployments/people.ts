// An admin who opens games, and a customer who bets on them and remembers each acknowledged bet.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { assertNo } from "@quorumbook/test-support";
import { type Cluster, expectBackup } from "../machines/backup.ts";
import { betOn } from "../machines/crowd.ts";
import { type Credentials, Visitor } from "../machines/visitor.ts";
import { eventually } from "./checks.ts";

export class People {
  readonly #admin: Visitor;
  readonly #customer: Visitor;
  readonly #betIds: number[] = [];

  constructor(admin: Credentials, ca?: string) {
    this.#admin = new Visitor(ca, admin);
    this.#customer = new Visitor(ca, { username: "ann", password: "a quiet harbour at dawn" });
  }

  /** Signs in at the machine, bets there, and checks that it has exactly the bets so far. */
  async betAt(host: string): Promise<void> {
    const [admin, customer] = [this.#admin, this.#customer];
    await eventually(`logins at ${host}`, async () => {
      await admin.enter(host, "login");
      // A repeat may find the name taken, so only the login must succeed.
      if (this.#betIds.length === 0) await customer.enter(host, "register").catch(() => undefined);
      await customer.enter(host, "login");
    });
    const game = {
      question: `Does bet ${this.#betIds.length} last?`,
      category: "real",
      outcomes: ["Yes", "No"],
    };
    const { id } = await insist<{ id: number }>(admin, host, "/api/games", game);
    const { bet } = await insist<{ bet: { id: number } }>(customer, host, "/api/bets", betOn(id, 0));
    this.#betIds.unshift(bet.id);
    const { items } = await insist<{ items: { id: number }[] }>(
      customer,
      host,
      "/api/bets?consistency=linearizable",
    );
    const ids = items.map((one) => one.id);
    assertNo("lost or doubled write", () => assert.deepEqual(ids, this.#betIds));
  }

  async nodesAt(host: string): Promise<Cluster["nodes"]> {
    return (await this.#admin.json<Cluster>(host, "/api/cluster")).nodes;
  }

  /** Waits until the backup has all that has happened so far. */
  untilBackedUp(hosts: readonly string[]): Promise<void> {
    const began = performance.now();
    return expectBackup(hosts, this.#admin, () => performance.now() - began);
  }
}

/** Repeats a request under one key until it succeeds. */
function insist<Value>(visitor: Visitor, host: string, path: string, body?: object): Promise<Value> {
  const call = { key: randomUUID(), ...(body && { body }) };
  return eventually(path, () => visitor.json<Value>(host, path, call));
}
