// A book with a cashier, two admins and two programs, for the tests of withdrawals.
import { hash } from "node:crypto";
import { onTestFinished } from "vitest";
import { holdsJob } from "../../src/features/payments/holds.ts";
import { type Answer, freshKey, type MemoryNodeOptions, startMemoryNode } from "./memory-node.ts";

type Who = "admin" | "deputy" | "program" | "otherProgram";

const KEYS = { program: `qbk_${"a".repeat(43)}`, otherProgram: `qbk_${"b".repeat(43)}` };

export async function cashierBook(options: MemoryNodeOptions) {
  const disabled: string[] = [];
  const keys = Object.values(KEYS).map((key) => ({
    keyHash: hash("sha256", key),
    userId: "owner",
    role: "admin",
    scope: "cashier",
    expiresAt: 9e12,
  }));
  const node = await startMemoryNode({ ...options, keys, listedUsers: { disabled } });
  onTestFinished(() => node.close());
  const { services } = node.node;
  const ask = (who: Who, method: string, path: string, body?: object): Promise<Answer> =>
    node.call(method, `/api/admin/${path}`, {
      body,
      ...(method !== "GET" && { key: freshKey() }),
      ...(who === "admin" || who === "deputy"
        ? { as: who, role: "admin" }
        : { headers: { authorization: `Bearer ${KEYS[who]}` } }),
    });
  const request = async (as: string, kind: string, amount: number): Promise<number> =>
    ((await node.post(`/api/${kind}`, { amount }, { as })).body["payment"] as { id: number }).id;
  /** @returns the code of a refusal, or "ok" */
  const decide = async (who: Who, verb: string, id: number, body: object = {}): Promise<unknown> =>
    (await ask(who, "POST", `payments/${id}/${verb}`, body)).body["code"] ?? "ok";
  return {
    node,
    services,
    disabled,
    keys,
    ask,
    decide,
    release: (id: number) => decide("admin", "release", id, { reason: "Checked" }),
    deposit: async (as: string, amount: number) =>
      decide("admin", "confirm", await request(as, "deposits", amount), { reference: freshKey() }),
    withdraw: (as: string, amount: number) => request(as, "withdrawals", amount),
    /** The ids of the withdrawals that a program finds in either list. */
    async offered(): Promise<number[]> {
      const lists = [
        await ask("program", "GET", "payouts"),
        await ask("program", "GET", "payments?state=requested"),
      ];
      return [
        ...new Set(lists.flatMap(({ body }) => (body["items"] as { id: number }[]).map(({ id }) => id))),
      ];
    },
    inbox: async () => (await ask("admin", "GET", "inbox")).body,
    setRules: (change: object) => ask("admin", "PUT", "rules", { ...change, reason: "A test" }),
    placeHolds: () => holdsJob(services).run(new AbortController().signal),
  };
}
