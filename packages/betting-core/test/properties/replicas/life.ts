// One random life of a replicated book: all commands, repeats, ticks, the model's prices, the archive and restores.

import { deepStrictEqual, equal, ok } from "node:assert/strict";
import { COMMAND_TYPES } from "../../../src/all-features/declared.ts";
import { type Book, BOOK_VERSION, type Command, type CommandType, unixMillis } from "../../../src/index.ts";
import { internals } from "../../../src/invariants.ts";
import { answerOf, command, reason } from "../../contract/desk.ts";
import { DAY, HOUR } from "../../fixtures.ts";
import { randomCommand } from "../../support/random-command.ts";
import { checkTableStamps } from "./audit-seasons.ts";
import { audit, glanceAt } from "./audit.ts";
import { CUSTOMER_MOVES } from "./customer-moves.ts";
import { Dice } from "./dice.ts";
import { CORRECTIONS, HOUSE_MOVES } from "./house-moves.ts";
import { MATCH_MOVES } from "./match-moves.ts";
import { PERSON_MOVES } from "./person-moves.ts";
import { firstRound, POINTS_MOVES } from "./points-moves.ts";
import { QUESTION_MOVES } from "./question-moves.ts";
import { nextSegmentOf, ReplicaSet, unlessForgotten } from "./replica-set.ts";
import { CUSTOMERS, type Moves, Scene } from "./scene.ts";

const TICK = command("expire", { actor: "system" });
const CLUB = { payments: "none", table: true, showPicks: true, welcome: { amount: 1e6, stakeFirst: false } };
const ENDS_PLAY_MONEY = new Set(["setRules", "enterPayment", "recoverPayment"]);
const BY_HAND = new Set(["settleGame", "resettleGame", "voidGame"]);

export class Life {
  readonly replicas: ReplicaSet;
  /** These commands come much more often than usual. */
  wanted: readonly string[] = [];
  readonly #dice: Dice;
  readonly #scene: Scene;
  readonly #moves: [number, () => Command][];
  readonly #typesOfMoves: readonly string[];
  readonly #met: Set<string>;
  readonly #restoreShare: number;
  readonly #forgets: boolean;
  readonly #archivesEarly: boolean;
  /** A club plays two seasons, and then takes real money like the other books. */
  #isClub: boolean;
  readonly #sent: Command[] = [];
  readonly #byHand = new Set<number>();
  /** The parts of a recall arrive between other commands. */
  #recall: Command[] = [];
  /** A real start voids by force, also in a clean life. This holds until the fund covers its reserve after one. */
  #mayOverdraw = false;

  /** @param met gets each command that was accepted, and each rare situation */
  constructor(seed: number, met: Set<string>) {
    this.#dice = new Dice(seed);
    this.#met = met;
    this.replicas = new ReplicaSet(
      [BOOK_VERSION, seed % 8 === 1 ? (seed % 16 === 1 ? 4 : 5) : 3, BOOK_VERSION, 2][seed % 4]!,
      [undefined, 0, 1][seed % 3],
    );
    this.#scene = new Scene(this.replicas, this.#dice, seed % 5 === 2);
    this.#restoreShare = seed % 11 === 10 ? 100 : 1.5;
    this.#forgets = seed % 7 === 3;
    this.#archivesEarly = seed % 7 > 4;
    this.#isClub = seed % 4 === 2;
    const moves: Moves = {
      ...CUSTOMER_MOVES,
      ...MATCH_MOVES,
      ...HOUSE_MOVES,
      ...PERSON_MOVES,
      ...QUESTION_MOVES,
      ...(this.#isClub && POINTS_MOVES),
      ...(!this.#scene.isClean && CORRECTIONS),
    };
    this.#typesOfMoves = Object.keys(moves);
    this.#moves = Object.entries(moves).map(([type, [weight, fields]]) => [
      weight,
      () => command(type as CommandType, fields(this.#scene)),
    ]);
    this.replicas.onEntry = (sent, applied) => {
      if (answerOf(applied) !== "accepted" || applied.replayed) return;
      met.add(sent.type);
      if (sent.type === "recordStart") this.#mayOverdraw = true;
      if (BY_HAND.has(sent.type) && "gameId" in sent) this.#byHand.add(sent.gameId);
    };
  }

  async live(steps: number): Promise<void> {
    const { replicas } = this;
    const dice = this.#dice;
    this.#open();
    if (this.#isClub) for (const each of firstRound(replicas.now)) replicas.log(each);
    for (let step = 1; step <= steps; step++) {
      const leap = dice.pick([
        HOUR,
        HOUR,
        DAY,
        6 * DAY,
        15 * DAY,
        31 * DAY,
        this.#forgets ? 400 * DAY : 31 * DAY,
      ]);
      replicas.now += dice.percent(1.5) ? leap : dice.pick([0, 0, 0, 1, 50, 900]);
      if (replicas.version < BOOK_VERSION && step > steps / 4 && dice.percent(2)) this.#raise();
      this.#lead();
      this.#archive();
      if (step === Math.ceil(steps / 2) && replicas.version >= 6 && !this.#isClub) this.#withdrawGift();
      const next = this.#nextCommand();
      if (!this.#isClub || !ENDS_PLAY_MONEY.has(next.type)) replicas.send(next);
      if (this.#isClub && step % Math.ceil(steps / 8) === 0) this.#endSeason();
      if (this.#isClub) checkTableStamps(replicas.leader);
      if (this.#scene.isClean) this.#checkFund();
      if (dice.percent(this.#restoreShare * (this.#isBusy() ? 3 : 1))) await this.#restore();
      if (dice.percent(0.2)) await audit(replicas, this.#byHand, dice, this.#met);
    }
    while (replicas.leader.tickDue(unixMillis(replicas.now))) replicas.log(TICK);
    await audit(replicas, this.#byHand, dice, this.#met);
  }

  #open(): void {
    const { replicas } = this;
    const { version } = replicas;
    const money = { openingBankroll: 100_000_000, welcomeBalance: 10_000, refuseUnsafePricing: false };
    replicas.log(
      command("openBook", { actor: "system", ...money, rules: {}, ...(version > 2 && { version }) }),
    );
    replicas.log(command("saltHistory", { actor: "system", secret: "5a".repeat(32) }));
    replicas.log(command("fundMultiples", { amount: 2_000_000, reason }));
    if (version > 3) replicas.log(command("setRules", { linkAccounts: true, promptLimits: true, reason }));
    if (this.#isClub) replicas.log(command("setRules", { ...CLUB, points: {}, reason }));
    for (const actor of CUSTOMERS)
      replicas.log(
        this.#isClub
          ? command("openAccount", { actor })
          : command("deposit", { actor, amount: actor === "dora" ? 1 : 1e6 }),
      );
  }

  /** Does what the organiser's request does. */
  #endSeason(): void {
    const { replicas } = this;
    const { club } = replicas.leader;
    replicas.now += HOUR;
    const isDue = (book?: Book) => book?.tickDue(unixMillis(replicas.now)) === true;
    while (isDue(replicas.leader) || isDue(replicas.unarchived)) replicas.log(TICK);
    for (const [gameId, { end }] of internals(replicas.leader).subsidies.entries())
      if (end === undefined) replicas.send(command("voidGame", { gameId }));
    while (isDue(replicas.leader) || isDue(replicas.unarchived)) replicas.log(TICK);
    const { singles, multiples } = club.openBets(1_000);
    for (const multipleId of multiples)
      replicas.send(command("voidMultiple", { multipleId, force: true, reason }));
    for (const betId of singles) replicas.send(command("voidBet", { betId, force: true, reason }));
    equal(answerOf(replicas.log(command("startSeason", { season: club.nextSeason().number }))), "accepted");
    this.#isClub = club.seasons().length < 3;
    if (!this.#isClub) replicas.log(command("setRules", { payments: "self", reason }));
  }

  /** The customers have paid in too much to make a profit by chance. So a newcomer's gift brings the first review. */
  #withdrawGift(): void {
    const { replicas } = this;
    const { payments = "self", welcome } = replicas.leader.rules();
    const rules = { payments: "cashier", verifiedOnly: false, welcome: { amount: 900, stakeFirst: false } };
    replicas.log(command("setRules", { ...rules, reviewProfit: { personMax: 300 }, reason }));
    for (const amount of [300, 200, 400])
      replicas.log(command("requestPayment", { actor: "newcomer", kind: "withdrawal", amount }));
    replicas.log(command("setRules", { payments, welcome, reason }));
  }

  #raise(): void {
    const { replicas } = this;
    if (replicas.leader.archive.segments.length > 0) this.#met.add("a raise with an archive");
    replicas.version = this.#dice.between(replicas.version + 1, BOOK_VERSION);
    replicas.log(command("fundMultiples", { amount: 1_000_000, reason }));
  }

  /** Does what the leader does by itself, though not always at once. */
  #lead(): void {
    const { replicas } = this;
    const now = unixMillis(replicas.now);
    equal(replicas.restored.tickDue(now), replicas.leader.tickDue(now));
    if (this.#dice.percent(30) && replicas.leader.tickDue(now)) replicas.log(TICK);
    if (!this.#dice.percent(10)) return;
    const due = (book: Book) => book.modelPrices(now).toSorted((one, other) => one.gameId - other.gameId);
    const prices = due(replicas.leader);
    deepStrictEqual(due(replicas.restored), prices);
    // Some prices are overtaken on their way.
    for (const each of prices) {
      if (this.#dice.percent(3)) this.#sent.push(each);
      else replicas.log(each);
    }
  }

  #archive(): void {
    const { replicas } = this;
    const { leader, files } = replicas;
    const dice = this.#dice;
    if (this.#archivesEarly && replicas.version >= 6 && leader.rules().archiveEarly === undefined)
      replicas.log(command("setRules", { archiveEarly: true, reason }));
    for (let left = dice.percent(10) ? dice.between(1, 8) : 0; left > 0; left--) {
      const draft = nextSegmentOf(leader);
      if (draft === undefined) break;
      const hash = files.write(draft);
      if (dice.percent(25)) equal(files.write(nextSegmentOf(replicas.restored)!), hash);
      replicas.log(draft.stored({ hash, node: "a", voters: ["a"] }));
    }
    if (this.#recall.length > 0) replicas.log(this.#recall.shift()!);
    else if (dice.percent(1) && replicas.version === BOOK_VERSION)
      this.#recall =
        unlessForgotten(() => replicas.recallOf(dice.between(1, leader.totals().games + 1))) ?? [];
    if (this.#forgets && dice.percent(0.5))
      replicas.log(command("forgetArchive", { before: replicas.now - 366 * DAY, reason }));
  }

  /** A move, a repeat of an earlier command, or one that is invented from a layout, with edge values. */
  #nextCommand(): Command {
    const dice = this.#dice;
    const wanted = this.wanted.flatMap((type) => this.#moves[this.#typesOfMoves.indexOf(type)]?.[1] ?? []);
    if (wanted.length > 0 && dice.percent(25)) return dice.pick(wanted)();
    if (this.#sent.length > 0 && dice.percent(8))
      return dice.pick(this.#sent.slice(dice.pick([0, -15, -15])));
    const type = dice.pick(COMMAND_TYPES);
    const mayInvent = !this.#scene.isClean && type !== "forgetArchive" && dice.percent(8);
    const invented = mayInvent ? randomCommand(dice, this.replicas.leader, type) : undefined;
    const key = dice.sometimes(80, { key: `move-${this.replicas.leader.index}` });
    this.#sent.push(invented ?? { ...dice.weighted(this.#moves)(), ...key });
    return this.#sent.at(-1)!;
  }

  #checkFund(): void {
    const { fund, reserved, pending } = this.replicas.leader.multiples.totals();
    if (this.#mayOverdraw) this.#mayOverdraw = pending > 0 || fund < reserved;
    else ok(fund >= (pending > 0 ? 0 : reserved), `the fund has ${fund}, and reserves ${reserved}`);
  }

  #isBusy(): boolean {
    const { leader } = this.replicas;
    const waits = (user: never) =>
      leader.waitingBets(user).length + leader.multiples.waiting(user).length > 0;
    return (
      this.#recall.length > 0 || leader.multiples.totals().pending > 0 || (CUSTOMERS as never[]).some(waits)
    );
  }

  async #restore(): Promise<void> {
    const { replicas } = this;
    if (this.#isBusy()) this.#met.add("a restore while something waits");
    await replicas.restore();
    deepStrictEqual(glanceAt(replicas.restored, replicas.now), glanceAt(replicas.leader, replicas.now));
  }
}
