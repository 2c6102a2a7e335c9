// An operator whose site burns again and again while money moves. After each fire the operator restores the book elsewhere, and compares it
// with the provider's statement. Then the old site comes back with its cashier.
import { hash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { BookCopy, placeOf } from "@quorumbook/node-server/operations";
import { createBackupKey } from "@quorumbook/server-kit";
import { CommandError, until } from "@quorumbook/system/command";
import { bareCashier, SafetyViolation, testFetch } from "@quorumbook/test-support";
import { BEFORE_FIRE_MS, Decisions, DECISIONS_USERS } from "../decisions.ts";
import { PASSWORD } from "../site.ts";
import { type Booked, faultsIn, RETURNED, wrongPayoutsIn } from "./judge.ts";
import { PATIENCE_MS, Premises } from "./premises.ts";
import { Provider, SECRET } from "./provider.ts";

const CUSTOMERS_A_FIRE = 3;
/** A customer may make 50 requests in a day. */
const REQUESTS_MAX = 40;
/** The cashier of the old site gets this long to pay something. That is more than two of its rounds. */
const RETURN_MS = 2_500;
const RULES = { payments: "cashier", payoutsByClaim: true, welcome: { amount: 0 } };

export interface Plan {
  readonly home: string;
  readonly seeds: readonly number[];
  /** The sites take these two in turns. */
  readonly ports: readonly [number, number];
  /** These are for the present site's cashier, and for the old one's. */
  readonly cashierPorts: readonly [number, number];
  readonly say: (line: string) => void;
}

interface Compared {
  readonly differences: readonly { readonly verdict: string }[];
  readonly restore: { readonly inDoubtCount: number };
}

export class Operator {
  readonly #plan: Plan;
  readonly #provider: Provider;
  readonly #sites: Premises[] = [];
  readonly #settings: NodeJS.ProcessEnv;
  readonly #asked = new Set<number>();
  readonly #decisions: ReadonlyMap<number, Decisions>;
  #random: () => number = Math.random;
  #cashier: NodeJS.ProcessEnv = {};
  #providerUrl = "";
  #admin = "";

  constructor(plan: Plan) {
    this.#plan = plan;
    this.#decisions = new Map(plan.seeds.map((seed) => [seed, new Decisions(String(seed))]));
    this.#provider = new Provider(`http://127.0.0.1:${plan.cashierPorts[0]}/webhook`, () => this.#random());
    this.#settings = {
      QUORUMBOOK_NODES: "1",
      QUORUMBOOK_ADMIN: `admin:${PASSWORD}`,
      QUORUMBOOK_BACKUP_URL: join(plan.home, "backups"),
      QUORUMBOOK_RATE_LIMIT: "0",
      ...bareCashier(RULES),
    };
  }

  get #site(): Premises {
    return this.#sites.at(-1) as Premises;
  }

  get #source(): string[] {
    return [join(this.#plan.home, "backups"), "--key", join(this.#plan.home, "backup.key")];
  }

  /** @returns whether all held */
  async live(): Promise<boolean> {
    await this.#open();
    for (const [seed, decisions] of this.#decisions) {
      this.#random = randomFrom(seed);
      const story = await this.#fire(seed, decisions);
      const faults = [...(await decisions.undoneIn(this.#site.entry, this.#admin)), ...(await this.#judge())];
      this.#plan.say(
        `${faults.length === 0 ? "ok" : "FAULT"}: seed ${seed}: ${[story, ...faults].join("; ")}`,
      );
      if (faults.length > 0) return false;
    }
    const count = (kind: string) =>
      this.#provider.ledger.filter((line) => line.kind === kind && line.state === "sent").length;
    this.#plan.say(
      `ok: ${count("deposit")} deposits were credited once, and ${count("payout")} withdrawals paid once; no safety decision is undone`,
    );
    return true;
  }

  /** What can still be judged if `live` has thrown. */
  wrongPayouts(): string[] {
    return wrongPayoutsIn({ ledger: this.#provider.ledger, asked: this.#asked });
  }

  async close(): Promise<void> {
    this.#provider.close();
    for (const site of this.#sites) {
      await site.burn();
      site.entry.close();
    }
  }

  async #open(): Promise<void> {
    const { home, seeds } = this.#plan;
    this.#providerUrl = await this.#provider.listen();
    const { publicKey, privateKey } = await createBackupKey();
    await writeFile(join(home, "backup.key"), privateKey, { mode: 0o600 });
    this.#settings["QUORUMBOOK_BACKUP_KEY"] = publicKey;
    await this.#newSite().serve(["start"]);
    const { entry } = this.#site;
    this.#admin = await entry.signIn("login", "admin", PASSWORD);
    const body = { name: "Cashier", scope: "cashier", currentPassword: PASSWORD };
    const { key } = (await entry.accepted("/api/auth/keys", { token: this.#admin, body })).body;
    this.#cashier = { QUORUMBOOK_KEY: key as string, WEBHOOK_SECRET: SECRET };
    const tokens = await Array.fromAsync(seeds.flatMap(namesOf), (name) =>
      entry.signIn("register", name, PASSWORD),
    );
    for (const token of tokens) await entry.read("/api/balance", token);
    for (const decisions of this.#decisions.values()) await decisions.prepare(entry, this.#admin);
    await this.#startCashier(this.#site);
    await need(
      "the backup has all customers",
      async () => {
        const verified = await this.#site
          .run<{ accounts?: { users: number } }>(["verify", ...this.#source])
          .catch(() => undefined);
        return verified?.accounts?.users === tokens.length + DECISIONS_USERS * seeds.length + 1;
      },
      2_000,
    );
  }

  async #fire(seed: number, decisions: Decisions): Promise<string> {
    const { home } = this.#plan;
    const [decidesAfterMs, goesBack, isCashierFirst] = [
      1_500 * this.#random(),
      this.#random() < 0.4,
      this.#random() < 0.5,
    ];
    const old = this.#site;
    const signIn = (site: Premises) =>
      Promise.all(namesOf(seed).map((name) => site.entry.signIn("login", name, PASSWORD)));
    const tokens = await signIn(old);
    const { bookId } = await old.entry.accepted("/api/rules");
    const payouts = () => this.#provider.ledger.filter(({ kind }) => kind === "payout").length;
    const [fire, before] = [new AbortController(), payouts()];
    const customers = tokens.map((token, place) =>
      this.#beCustomer(old, token, randomFrom(seed * 10 + place), fire.signal),
    );
    await Promise.all([sleep(decidesAfterMs), need("a withdrawal is sent", () => payouts() > before)]);
    await decisions.take(old.entry, this.#admin);
    await sleep(BEFORE_FIRE_MS);
    const burntAt = Date.now();
    fire.abort();
    await old.burn();
    await Promise.all(customers);

    const site = this.#newSite();
    const time = goesBack ? ["--time", new Date(burntAt - 1_500).toISOString()] : [];
    await site.serve(["restore", ...this.#source, "--book", bookId, ...time]);
    this.#admin = await site.entry.signIn("login", "admin", PASSWORD);
    // The old site is down, so its minute need not pass.
    await site.entry.accepted("/api/admin/payout-hold/lift", { token: this.#admin, body: { minutes: 1 } });
    const whileHeld = payouts();
    if (isCashierFirst) await this.#startCashier(site);
    for (const token of await signIn(site)) await this.#withdraw(site, token);
    const returned = this.#comeBack(old, tokens);
    returned.catch(() => undefined);
    const file = join(home, `statement-${seed}.csv`);
    const period = `2020-01-01..${new Date().toISOString()}`;
    await writeFile(file, this.#provider.statement());
    if (payouts() !== whileHeld)
      throw new SafetyViolation(
        "lost or doubled write",
        `seed ${seed}: a withdrawal was sent before the comparison`,
      );
    const { differences, restore } = await site.run<Compared>(["reconcile", file, "--period", period], {
      QUORUMBOOK_TOKEN: this.#admin,
    });
    if (!isCashierFirst) await this.#startCashier(site);
    await returned;
    await this.#awaitBackup();
    const lost = differences.filter(({ verdict }) => verdict === "entered").length;
    return `the statement gave ${lost} lost payments and ${differences.length - lost} lost decisions, and left ${restore.inDoubtCount} withdrawals in doubt`;
  }

  async #beCustomer(site: Premises, token: string, random: () => number, signal: AbortSignal): Promise<void> {
    for (let turn = 0; turn < REQUESTS_MAX && !signal.aborted; turn++) {
      await sleep(50 + 150 * random());
      if (turn > 2 && random() < 0.5) {
        await this.#withdraw(site, token);
        continue;
      }
      const asked = await site.entry.once("/api/deposits", {
        token,
        body: { amount: 5_000 + Math.floor(5_000 * random()) },
      });
      if (asked?.status !== 202) continue;
      const page = `http://127.0.0.1:${this.#plan.cashierPorts[0]}/pay?payment=${(asked.body["payment"] as { id: number }).id}`;
      await testFetch(page, { redirect: "manual" }).catch(() => undefined);
    }
  }

  async #withdraw({ entry }: Premises, token: string): Promise<void> {
    const amount = 1_000 + this.#asked.size;
    this.#asked.add(amount);
    await entry.once("/api/withdrawals", { token, body: { amount } });
  }

  async #comeBack(old: Premises, tokens: readonly string[]): Promise<void> {
    await Promise.all([old.serve(["start"]), this.#startCashier(old, true)]);
    for (const token of tokens) await this.#withdraw(old, token);
    await sleep(RETURN_MS);
    await old.burn();
  }

  async #judge(): Promise<string[]> {
    const { entry } = this.#site;
    const provider = this.#provider;
    const read = async (path: string) =>
      (await entry.accepted(`/api/admin/${path}consistency=linearizable`, { token: this.#admin })).body;
    await need("every withdrawal is decided, and every webhook answered", async () => {
      provider.endSlowOnes();
      const waiting = (await read("payments?state=requested&kind=withdrawal&"))["items"] as unknown[];
      return (
        waiting.length === 0 &&
        provider.unanswered === 0 &&
        provider.ledger.every(({ state }) => state !== "pending")
      );
    });
    const payments: Booked[] = [];
    for (let cursor: string | null = ""; cursor !== null;) {
      const page = await read(`payments?limit=200&${cursor && `cursor=${cursor}&`}`);
      payments.push(...(page["items"] as Booked[]));
      cursor = page["nextCursor"] as string | null;
    }
    const balances = new Map<string, number>();
    for (const userId of new Set([...payments, ...provider.ledger].map((each) => each.userId)))
      balances.set(userId, (await read(`users/${userId}?`))["balance"] as number);
    return faultsIn({ ledger: provider.ledger, payments, balances, asked: this.#asked });
  }

  #newSite(): Premises {
    const { home, ports } = this.#plan;
    const number = this.#sites.length;
    this.#sites.push(new Premises(join(home, `site-${number}`), ports[number % 2] as number, this.#settings));
    return this.#site;
  }

  #startCashier(site: Premises, hasReturned = false): Promise<void> {
    return site.startCashier({
      ...this.#cashier,
      PROVIDER_URL: `${this.#providerUrl}/${hasReturned ? RETURNED : "present"}`,
      CASHIER_PORT: String(this.#plan.cashierPorts[hasReturned ? 1 : 0]),
    });
  }

  /** The next fire must find a backup of the present book. */
  async #awaitBackup(): Promise<void> {
    const { bookId } = await this.#site.entry.accepted("/api/rules");
    const copy = new BookCopy(placeOf(join(this.#plan.home, "backups"), {}, "the address"), bookId);
    await need("the backup has the book and its accounts", async () => {
      const hasBook = (await copy.endAfter(await copy.beginning())).index > 0;
      return hasBook && (await copy.accounts()).length > 0;
    });
  }
}

function namesOf(seed: number): string[] {
  return Array.from({ length: CUSTOMERS_A_FIRE }, (_, place) => `customer-${seed}-${place}`);
}

function randomFrom(seed: number): () => number {
  let draws = 0;
  return () => hash("sha256", `${seed} ${draws++}`, "buffer").readUInt32BE() / 2 ** 32;
}

async function need(what: string, holds: () => boolean | Promise<boolean>, pollMs = 200): Promise<void> {
  if ((await until(holds, PATIENCE_MS, pollMs)) !== true)
    throw new CommandError(`not within ${PATIENCE_MS} ms: ${what}`);
}
