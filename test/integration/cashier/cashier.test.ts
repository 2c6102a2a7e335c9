// examples/cashier between a whole system and a bad provider, and the commands about payments. Each test goes on from
// the one before.
import { startSystem, type System } from "@quorumbook/test-support/system";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Payment, QuorumbookClient } from "@quorumbook/client";
import { leaderOf } from "@quorumbook/system";
import {
  bareCashier,
  assertDenied,
  assertNo,
  freePort,
  type Program,
  testFetch,
  waitFor,
} from "@quorumbook/test-support";
import { runProgram } from "../../../packages/system/test/operator/support/run-program.ts";
import { BadProvider, SECRET } from "./bad-provider.ts";
import { startCashier } from "./start-cashier.ts";

const IS_NIGHTLY = Number(process.env["QUORUMBOOK_NIGHTLY"] ?? 0) > 0;
const PAYMENTS = IS_NIGHTLY ? 10_000 : 300;
/** Of leaders, and as many of the cashier. */
const KILLS = IS_NIGHTLY ? 20 : 2;
const WAIT_MS = IS_NIGHTLY ? 3_600_000 : 480_000;
/** A customer may make 50 requests in a day. */
const PAYMENTS_EACH = 25;
const AT_ONCE = 12;
const OPENING = 100_000;

let system: System;
let provider: BadProvider;
let cashier: Program;
let cashierUrl: string;
let cashierEnv: Record<string, string>;
let requests = 0;
const admin = () => staff.commands;
let staff: QuorumbookClient;

async function run(line: string) {
  const env = { QUORUMBOOK_URL: system.origin, QUORUMBOOK_TOKEN: (await staff.session.token()) ?? "" };
  const { error, out } = await runProgram(line.split(" "), env);
  if (error !== undefined) throw error as Error;
  return line.endsWith("--json") ? JSON.parse(out) : out;
}

async function newCustomer(name: string) {
  const client = new QuorumbookClient({ url: system.origin });
  const password = "a long phrase to pay by";
  // A registration that has timed out may still have taken the name.
  await waitFor(
    `${name} registers`,
    async () =>
      (await client.register(name, password)) === null || (await client.login(name, password)) === null,
  );
  await waitFor("the account opens", async () => (await client.commands.balance()).ok);
  return { client, userId: client.user?.id as string };
}

/** Two of three payments are deposits, which the customer pays at once. Their first money came without the cashier. */
async function liveAsCustomer(number: number): Promise<void> {
  const { client, userId } = await newCustomer(`customer-${number}`);
  const opening = { userId, kind: "deposit", amount: OPENING, reference: `opening-${number}` } as const;
  await waitFor(
    "the customer has money",
    async () => (await admin().call("POST /api/admin/payments", { body: opening })).ok,
  );
  provider.statement.push(opening);
  for (let turn = 0; turn < PAYMENTS_EACH; turn++) {
    const amount = 101 + ((number * 31 + turn * 97) % 2_000);
    const { id, kind } = await waitFor(
      "a payment is requested",
      async () => {
        const decision = await (turn % 3 === 2 ? client.withdraw(amount) : client.deposit(amount));
        if (decision.type === "accepted") return decision.value.payment;
        expect(decision).toMatchObject({ problem: { code: "too_many_payments" } });
        return undefined;
      },
      WAIT_MS,
    );
    requests++;
    if (kind === "withdrawal") continue;
    const page = await waitFor("the cashier leads to the provider's page", async () => {
      const answer = await testFetch(`${cashierUrl}/pay?payment=${id}`, { redirect: "manual" }).catch(
        () => undefined,
      );
      return answer?.headers.get("location") ?? undefined;
    });
    provider.pay(page);
  }
}

async function killInTurns(): Promise<void> {
  for (let kill = 1; kill <= 2 * KILLS; kill++) {
    await waitFor("payments go on", async () => requests >= (PAYMENTS * kill) / (2 * KILLS + 1), WAIT_MS);
    if (kill % 2 === 1) {
      await cashier.stop("SIGKILL");
      cashier = await startCashier(cashierEnv, true);
      continue;
    }
    const { nodeId } = await waitFor("all nodes run", async () => {
      const nodes = await system.nodes();
      return nodes.every(({ role }) => role !== "unknown") && leaderOf(nodes);
    });
    await system.control.act("kill", nodeId);
    await system.control.act("restart", nodeId);
  }
}

beforeAll(async () => {
  const rules = { payments: "cashier", payoutsByClaim: true, welcome: { amount: 0 } };
  const settings = { QUORUMBOOK_RATE_LIMIT: "0", ...bareCashier(rules) };
  system = await startSystem(settings);
  const { username, password } = await system.createAdmin("treasurer");
  staff = new QuorumbookClient({ url: system.origin });
  await staff.login(username, password);
  const port = await freePort();
  cashierUrl = `http://127.0.0.1:${port}`;
  provider = new BadProvider(`${cashierUrl}/webhook`);
  await provider.listen(await freePort());
  cashierEnv = {
    QUORUMBOOK_URL: system.origin,
    QUORUMBOOK_KEY: (await run("keys create Cashier --scope cashier --json")).key,
    PROVIDER_URL: provider.url,
    WEBHOOK_SECRET: SECRET,
    CASHIER_PORT: String(port),
  };
  cashier = await startCashier(cashierEnv, true);
});

afterAll(() => provider?.close());

it(`after ${PAYMENTS} payments with lost messages and killed programs, both sides agree to the cent`, {
  timeout: WAIT_MS,
}, async () => {
  const waiting = Array.from({ length: PAYMENTS / PAYMENTS_EACH }, (_, number) => number);
  const serveCustomers = async () => {
    for (let number = waiting.pop(); number !== undefined; number = waiting.pop())
      await liveAsCustomer(number);
  };
  await Promise.all([killInTurns(), ...Array.from({ length: AT_ONCE }, serveCustomers)]);
  await waitFor(
    "every payment is decided, and every webhook answered",
    async () => {
      const query = { state: "requested", consistency: "linearizable" } as const;
      const list = await admin().call("GET /api/admin/payments", { query });
      return list.ok && list.value.items.length === 0 && provider.open.size === 0;
    },
    WAIT_MS,
  );
  expect(Object.keys(provider.seen)).toHaveLength(4 + 6 + 3);

  const byReference = (one: { reference: string }, other: { reference: string }) =>
    one.reference.localeCompare(other.reference);
  const rows: (Payment & { customer: string; reference: string })[] = (
    await run("report --by payment --json")
  ).items;
  const confirmed = rows
    .filter(({ state }) => state === "confirmed")
    .map(({ reference, customer, kind, amount }) => ({ reference, userId: customer, kind, amount }));
  assertNo("lost or doubled write", () =>
    expect(confirmed.toSorted(byReference)).toEqual(provider.statement.toSorted(byReference)),
  );

  const balances: Record<string, number> = {};
  const sums = { deposit: 0, withdrawal: 0, chargeback: 0 };
  for (const { userId, kind, amount } of provider.statement) {
    balances[userId] = (balances[userId] ?? 0) + (kind === "deposit" ? amount : -amount);
    sums[kind] += amount;
  }
  for (const [id, balance] of Object.entries(balances)) {
    const customer = await run(`customer show id:${id} --json`);
    assertNo("lost or doubled write", () => expect(customer).toMatchObject({ balance }));
  }
  const totals = { deposits: sums.deposit, withdrawals: sums.withdrawal, chargebacks: sums.chargeback };
  const book = await admin().call("GET /api/admin/book", { query: { consistency: "linearizable" } });
  if (!book.ok) throw new Error(book.problem.detail);
  assertNo("lost or doubled write", () =>
    expect(book.value).toMatchObject({ ...totals, held: 0, requested: 0 }),
  );
  const days: Record<string, number>[] = (await run("report --by day --json")).items;
  assertNo("lost or doubled write", () => {
    for (const [name, total] of Object.entries(totals))
      expect([name, days.reduce((sum, day) => sum + (day[name] as number), 0)]).toEqual([name, total]);
  });
});

it("the cashier takes no webhook with a wrong signature, or about another book", async () => {
  const { userId } = provider.statement[0] as { userId: string };
  const data = { reference: "other", lastingId: `${"0".repeat(16)}-1`, userId, amount: 5 };
  const event = { type: "deposit.arrived", data } as const;
  assertDenied(await provider.post(event, "whsec_b3RoZXI="), 401, "a webhook with a wrong signature");
  expect(await provider.post(event)).toBe(503);
  await expect.poll(() => cashier.err).toContain("although it was never restored");
});

it("a withdrawal waits while a chargeback has left its owner in debt", async () => {
  await cashier.stop("SIGKILL");
  const { client, userId } = await newCustomer("debtor");
  await run("payment enter deposit debtor 50 --reference card-1");
  expect(await client.withdraw(4_000)).toMatchObject({ type: "accepted" });
  expect(await run("payment enter chargeback debtor 50 --reference card-2")).toContain("Balance: -40.00");
  cashier = await startCashier(cashierEnv, true);
  await expect.poll(() => cashier.err).toContain(`of customer ${userId} waits: customer_in_debt`);
  const payouts = () => provider.payouts.filter((payout) => payout.userId === userId);
  assertNo("lost or doubled write", () => expect(payouts()).toEqual([]));

  await run("payment enter deposit debtor 40 --reference card-3");
  await waitFor("it is decided", async () => (await run("payment list --json")).items.length === 0);
  assertNo("lost or doubled write", () => expect(payouts()).toMatchObject([{ amount: 4_000 }]));
});

it("a person does the cashier's work on the command line", async () => {
  await cashier.stop("SIGKILL");
  const { client } = await newCustomer("ann");
  const idOf = async (asked: ReturnType<typeof client.deposit>) => {
    const decision = await asked;
    return decision.type === "accepted" ? decision.value.payment?.id : undefined;
  };
  expect(await run("payment")).toContain("No payments found");
  const deposit = await idOf(client.deposit(5_000));
  await expect.poll(() => run("payment list")).toMatch(new RegExp(`${deposit} .* deposit +50.00 +requested`));
  expect(await run(`payment confirm ${deposit} --reference bank-1 --amount 45,50`)).toContain(
    "Balance: 45.50",
  );
  const withdrawal = await idOf(client.withdraw(1_000));
  expect(await run(`payment claim ${withdrawal}`)).toMatch(/claimed by a person, as [0-9a-f]{16}-\d+/);
  expect(await run(`payment release ${withdrawal} --reason Unpaid`)).not.toContain("claimed");
  expect(await run("reconcile")).toContain("has noted no restore");
  const { items } = await run("report --by customer --json");
  expect(items.at(-1)).toMatchObject({ deposits: 4_550, withdrawals: 0, held: 1_000, customerFunds: 3_550 });
  expect(await run(`payment fail ${withdrawal} --reason Closed`)).toMatch(
    /failed +Closed +\w{18}\nBalance: 45.50/,
  );
  await expect(run("payment enter chargeback ann 50 --reference bank-1")).rejects.toThrow("reference_used");
  expect(await run("payment enter chargeback ann 50 --reference bank-2")).toContain("Balance: -4.50");
  await expect
    .poll(async () => (await run("payment list --state all --customer ann --json")).items)
    .toHaveLength(3);
  expect(await run("report --by payment --locale de")).toMatch(
    /;bank-1;'\d+;deposit;confirmed;.*;45,50;XXX;/,
  );
});
