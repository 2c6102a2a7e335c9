// @module-tag compatibility
// @module-tag long
// The recorded books know only the examples that a release had, and a quick run replays only some of them. So these stories
// run on today's book and on the previous release's at once, at each released version. Both must decide every entry alike.

import { describe, expect, test } from "vitest";
import { releasedLibrary, releasesWith, storedText } from "../../../../test/released/releases.ts";
import type * as Core from "../../src/index.ts";
import { answerOf, Desk, GIFT, match, reason, RESULT } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { ask, B, close, name, named } from "../restores/restore-desk.ts";
import { alice } from "../rules/edges.ts";

class TwinDesk extends Desk {
  readonly #twin: Core.Book;

  constructor(released: typeof Core, version: number, rules: object) {
    const config = {
      openingBankroll: 1_000 * GIFT,
      version,
      rules: { welcome: { amount: GIFT, stakeFirst: false }, ...rules },
    };
    super(config);
    this.#twin = released.createBook(config as Core.BookConfig);
  }

  override apply(sent: Core.Command): Core.Applied {
    const applied = super.apply(sent);
    const before = this.#twin.apply(sent, { index: this.book.index, at: this.book.at });
    expect([answerOf(applied), this.book.digestParts()], JSON.stringify(sent)).toEqual([
      answerOf(before),
      this.#twin.digestParts(),
    ]);
    return applied;
  }
}

const VERSIONS = new Set(
  releasesWith("commands.json").map(
    (release) => (JSON.parse(storedText(release, "commands.json")) as { version: number }).version,
  ),
);

const previous = await releasedLibrary<typeof Core>("betting-core");

// A release that has just been stored may have a version that the previous one lacks.
describe.each([...VERSIONS].filter((version) => version <= previous.BOOK_VERSION))(
  "as released at version %i",
  (version) => {
    const open = (rules: object = {}) => new TwinDesk(previous, version, rules);

    test("a withdrawal is claimed, released and held, and waits while its owner owes a cent", () => {
      const desk = named(open());
      const [paymentId, other] = [ask(desk), ask(desk)];
      const claim = (by: "cashier" | "person", id = paymentId) =>
        desk.answer("claimPayment", { paymentId: id, by });
      const release = () => desk.answer("releasePayment", { paymentId, reason });
      const takeBack = (amount: number) =>
        desk.accept("enterPayment", {
          userId: "alice",
          kind: "chargeback",
          amount,
          reference: `b-${amount}`,
        });
      expect([claim("person"), claim("cashier"), release(), claim("cashier"), release()]).toEqual([
        "accepted",
        "payment_claimed",
        "accepted",
        "accepted",
        "payment_claimed",
      ]);
      name(desk, B);
      expect(claim("cashier", other)).toBe("payouts_held");
      close(desk);
      takeBack(GIFT - 200);
      expect(claim("cashier", other)).toBe("accepted");
      takeBack(1);
      expect(claim("cashier", other)).toBe("customer_in_debt");
    });

    test("a person has 20 accounts, and a further link stops both sides", () => {
      const desk = open({ linkAccounts: true });
      const link = (otherId: string, by: "staff" | "address") =>
        desk.answer("linkAccounts", { userId: "alice", otherId, by, reason });
      desk.accept("openAccount", alice);
      const answers = Array.from({ length: 20 }, (_, at) => {
        desk.accept("openAccount", { actor: `account-${at + 2}` });
        return link(`account-${at + 2}`, "staff");
      });
      expect(answers.slice(-2)).toEqual(["accepted", "invalid_request"]);
      link("account-21", "address");
      expect(desk.answer("deposit", { ...alice, amount: 1 })).toBe("excluded");
    });

    test("a new season levels the balances, and ends the wait for the allowance", () => {
      const desk = open({
        payments: "none",
        table: true,
        welcome: { amount: 1_000, stakeFirst: true },
        allowance: { amount: 500, everyDays: 7 },
      });
      const loseAll = (fixtureId: number, stake: number) => {
        desk.accept("putFixture", match([RESULT], { ref: `match-${fixtureId}`, startsAt: desk.now + DAY }));
        desk.place(fixtureId, 1, stake);
        desk.now += DAY;
        desk.record({ state: "final", score: [0, 1] }, { fixtureId });
      };
      const claim = () => desk.answer("claimAllowance", alice);
      loseAll(1, 1_000);
      expect(claim()).toBe("accepted");
      loseAll(2, 500);
      expect(claim()).not.toBe("accepted");
      desk.accept("startSeason", { season: 2 });
      loseAll(3, 1_000);
      expect(claim()).toBe("accepted");
    });
  },
);
