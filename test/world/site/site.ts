import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { bareCashier } from "@quorumbook/test-support";
import type { Payment, QuorumbookClient } from "@quorumbook/client";
import { count } from "../counters.ts";
import { Host } from "../runtime/host.ts";
import { Child } from "../runtime/process.ts";
import { nodeProgram } from "../runtime/programs.ts";
import { note, world } from "../runtime/world.ts";
import { Database } from "../stand-ins/database.ts";
import { Feed } from "../stand-ins/feed.ts";
import { Provider } from "../stand-ins/provider.ts";
import { Store } from "../stand-ins/store.ts";
import { pass, within } from "../wait.ts";
import type { Accounts } from "./accounts.ts";
import { Books } from "./books.ts";
import { Customer, DEPOSIT } from "./customer.ts";
import { Machine } from "./machine.ts";
import { newsOf } from "./news.ts";
import { ADMIN, PASSWORD, signIn, valueOf } from "./visits.ts";

const NAME = "bets.example";
/** Three customers who bet every few seconds hardly ever leave such a pause. */
const PAUSE_MS_MAX = 4_500;
/** Each visitor uses a name of their own, so that they share no connection. */
export const urlFor = (visitor: string): string => `http://${visitor}.${NAME}:8080`;

export interface SiteOptions {
  /** Three by default. A book of one machine is not a cluster until it grows. */
  readonly machines?: number;
  /** Without it, the first machine keeps the accounts in a file. */
  readonly hasDatabase?: boolean;
  /** Without it, the settings name no admin, so the book runs for a moment before it has a user. */
  readonly hasAdmin?: boolean;
  readonly hasFeed?: boolean;
  /** The book has play money, and neither a cashier nor customers. */
  readonly isClub?: boolean;
  /** The source of matches fails from its first request on. */
  readonly isFeedFailing?: boolean;
  /** More lines for `quorumbook.env`. */
  readonly settings?: Readonly<Record<string, string>>;
}

/** An operator's installation, set up as docs/operate/cluster.md says. */
export class Site {
  /** The members, as far as the operator knows. The book's name leads to these. */
  machines: Machine[] = [];
  /** These have left the cluster, and have not been tried since. */
  readonly removed: Machine[] = [];
  readonly books = new Books();
  readonly database = new Database("database");
  readonly feed = new Feed();
  readonly provider = new Provider();
  readonly cashier = new Host("cashier");
  store = new Store();
  nodesPerMachine = 1;
  /** While it is set, a restore must give back the accounts that the fire before it has destroyed. */
  accounts: Accounts | undefined;
  readonly customers: Customer[] = [];
  /** What the operator keeps away from the machines, for a restore. */
  readonly safe = { key: "", settings: "" };
  readonly hasFeed: boolean;
  readonly hasDatabase: boolean;
  /** When each bet was acknowledged. */
  readonly #betTimes: number[] = [];
  #desk: Machine | undefined;
  #machinesEver = 0;
  #cashierKey: string | undefined;
  #crowd: Promise<unknown> | undefined;

  private constructor(hasFeed: boolean, hasDatabase: boolean) {
    this.hasDatabase = hasDatabase;
    this.hasFeed = hasFeed;
    world.observer = this.books;
    world.names.set(NAME, () => this.machines.map(({ address }) => address));
  }

  /** Returns once all machines vote, and the customers Ann, Bob and Cyd have money. */
  static async open({
    machines = 3,
    hasDatabase = true,
    hasAdmin = true,
    hasFeed = false,
    isClub = false,
    isFeedFailing = false,
    settings,
  }: SiteOptions = {}): Promise<Site> {
    const site = new Site(hasFeed, hasDatabase);
    site.feed.isFailing = isFeedFailing;
    const first = site.newMachine();
    const all = {
      QUORUMBOOK_NODES: "1",
      ...(hasAdmin && { QUORUMBOOK_ADMIN: `${ADMIN}:${PASSWORD}` }),
      QUORUMBOOK_ADMIN_SECOND_FACTOR: "0",
      QUORUMBOOK_RATE_LIMIT: "0",
      ...(hasDatabase && { DATABASE_URL: site.database.url() }),
      ...(hasFeed && { QUORUMBOOK_FEEDS: "openfootball:en.1", QUORUMBOOK_OPENFOOTBALL_URL: site.feed.url }),
      ...(isClub && { QUORUMBOOK_OPENFOOTBALL_URL: site.feed.url }),
      ...(!isClub && bareCashier({ currency: { code: "EUR", exponent: 2 } })),
      ...settings,
    };
    site.nodesPerMachine = machines > 1 ? 1 : Number(all.QUORUMBOOK_NODES);
    const cluster = machines > 1 ? ` --cluster ${first.address}` : "";
    const kind = isClub ? "club --feeds none --no-recommended" : "operator --bankroll 1000000";
    await first.must(`init${cluster} --kind ${kind} --backup ${site.store.url} --yes`, { env: all });
    first.configure(all);
    Object.assign(site.safe, { key: first.read("backup.key"), settings: first.read("quorumbook.env") });
    await (hasAdmin ? first.start() : site.#startWithoutAdmin(first));
    site.machines = [first];
    while (site.machines.length < machines) await site.addMachine();
    if (!isClub) await site.#welcome(["ann", "bob", "cyd"]);
    return site;
  }

  get first(): Machine {
    return this.machines[0]!;
  }

  /** The machines in the order in which they joined. The first one leads until a fault comes. */
  get three(): [Machine, Machine, Machine] {
    return this.machines as [Machine, Machine, Machine];
  }

  get ann(): Customer {
    return this.customers[0]!;
  }

  /** The operator's own computer, which has the key of the backup. */
  get desk(): Machine {
    this.#desk ??= new Machine("desk");
    this.#desk.write("backup.key", this.safe.key);
    return this.#desk;
  }

  /** An empty machine, which is not a member. */
  newMachine(): Machine {
    return new Machine(`m${++this.#machinesEver}`);
  }

  others(machine: Machine): Machine[] {
    return this.machines.filter((one) => one !== machine);
  }

  /** Lets a new machine join, and does not start it. */
  async join(words = "join", member = this.first): Promise<Machine> {
    const machine = this.newMachine();
    await machine.must(words, { input: await member.must("join-token") });
    return machine;
  }

  /** Returns once the new machine votes, and the one that it replaces is removed. */
  async addMachine(replaced?: Machine): Promise<Machine> {
    if (replaced) this.machines = this.others(replaced);
    const machine = await this.join(replaced && `join --replace ${replaced.address}`);
    await machine.start();
    this.machines = [...this.machines, machine];
    await within(60, "all machines vote", () => this.doAllVote());
    return machine;
  }

  /** Turns a book of one machine into a cluster. */
  async grow(machines: number): Promise<void> {
    await this.first.stop();
    await this.first.must(`init --cluster ${this.first.address}`);
    await this.first.start();
    while (this.machines.length < machines) await this.addMachine();
  }

  async doAllVote(): Promise<boolean> {
    const { nodes = [] } = (await this.first.view()) ?? {};
    const isVoting = nodes.every(({ role, reachable }) => reachable && ["leader", "follower"].includes(role));
    return isVoting && nodes.length === this.machines.length * this.nodesPerMachine;
  }

  async findLeader(): Promise<Machine | undefined> {
    if (this.machines.length === 1) return this.first;
    for (const machine of this.machines.filter(({ isRunning }) => isRunning))
      if ((await machine.view())?.leader === machine.nodeId) return machine;
    return undefined;
  }

  leader(): Promise<Machine> {
    return within(30, "a machine leads", async () => (await this.findLeader()) ?? false);
  }

  async makeLeader(machine: Machine): Promise<void> {
    note("operator", `(hands the lead to ${machine.name})`);
    const { commands } = await signIn(machine.url);
    await within(30, `${machine.name} leads`, async () =>
      valueOf(await commands.transferLeadership(machine.nodeId)),
    );
  }

  admin(): Promise<QuorumbookClient> {
    return signIn(urlFor(ADMIN));
  }

  /** Starts the example cashier, which pays the withdrawals. */
  async startCashier(): Promise<void> {
    this.#cashierKey ??= /qbk_[\w-]+/.exec(await this.first.must("keys create Cashier --scope cashier"))?.[0];
    this.cashier.signal("SIGKILL");
    const env = {
      QUORUMBOOK_URL: urlFor("cashier"),
      QUORUMBOOK_KEY: this.#cashierKey,
      PROVIDER_URL: this.provider.url,
      WEBHOOK_SECRET: `whsec_${btoa("no webhook is ever sent")}`,
    };
    const { stderr } = new Child(this.cashier, {
      ...nodeProgram([`${world.options.release}/dist/cashier.js`]),
      env,
    });
    const noteNews = newsOf("cashier");
    stderr.on("data", (line: Buffer) => noteNews(String(line)));
  }

  /** From now on each customer bets every few seconds. With a cashier, they also withdraw. */
  startBetting(): void {
    const play = async (customer: Customer): Promise<void> => {
      await pass(Math.random());
      while (this.#crowd !== undefined) {
        await (this.#cashierKey !== undefined && Math.random() < 0.15 ? customer.withdraw() : customer.bet());
        await pass(6 * Math.random() ** 2);
      }
    };
    this.#crowd ??= Promise.all(this.customers.map(play));
  }

  /** Stops the betting, and holds the book to every answer that a customer has got. */
  async audit(): Promise<void> {
    const crowd = this.#crowd;
    this.#crowd = undefined;
    await within(60, "every request is decided", () => crowd, "back in service");
    for (const customer of this.customers) await customer.audit();
  }

  noteBet(): void {
    this.#betTimes.push(world.now);
  }

  /** Whether the book has acknowledged bets from that time until now, without a long pause. */
  tookBetsSince(since: number): boolean {
    const times = [since, ...this.#betTimes.filter((at) => at > since), world.now];
    return times.every((at, place) => at - (times[place - 1] ?? at) < PAUSE_MS_MAX);
  }

  /** Returns the client of a new customer, who has paid money in. */
  async signUp(name: string): Promise<QuorumbookClient> {
    const client = await signIn(urlFor(name), name, "register");
    const { commands, http } = await this.admin();
    const userId = String(client.user?.id);
    const { payment } = valueOf(await client.commands.deposit(DEPOSIT, randomUUID()));
    const { lastingId = "" } = valueOf(
      await http.get<Payment>(`/api/admin/payments/${payment?.id}?consistency=linearizable`),
    );
    const reference = this.provider.move("deposit", userId, DEPOSIT, lastingId);
    const body = { lastingId, userId, reference, amount: DEPOSIT, kind: "deposit", status: "done" } as const;
    valueOf(await commands.call("POST /api/admin/payments/report", { body }));
    return client;
  }

  /** Ann logs in at that machine, and bets. */
  async visit({ url }: Machine): Promise<void> {
    assert.equal(await this.ann.bet(await signIn(url, this.ann.name)), "accepted");
  }

  /** `start` then creates an admin in another process. On a slow machine, the backup is ahead of that. */
  async #startWithoutAdmin(first: Machine): Promise<void> {
    first.startDelayMs = world.delays.between(300, 2_000);
    await first.start();
    first.startDelayMs = 0;
    if (this.store.hasAccounts) count("a full copy of the accounts precedes the first user");
    await first.must(`create-admin ${ADMIN}`);
  }

  async #welcome(names: readonly string[]): Promise<void> {
    const { commands } = await this.admin();
    const market = { question: "Who wins?", category: "real" as const, outcomes: ["Home", "Away"] };
    const game = valueOf(await commands.createGame(market, randomUUID()));
    for (const name of names) {
      const customer = new Customer(name, await this.signUp(name), game.id, this);
      await customer.follow();
      this.customers.push(customer);
    }
  }
}
