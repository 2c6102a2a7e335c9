// Every example of the table of grades through the running system: import, bet, facts, payout, statement.
import { type Answer, type Commands, type NewFixture, newKey, QuorumbookClient } from "@quorumbook/client";
import { gradedBets } from "@quorumbook/test-support/graded-bets";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { PASSWORD, type World } from "../support/people.ts";
import { ADMIN } from "../support/system.ts";
import { inSequence } from "../../support/in-sequence.ts";

type Row = ReturnType<typeof gradedBets>[number];

const FUNDS = 1_000_000_000;
/** More than any example names. The last one is withdrawn to cause a deduction. */
const RUNNERS = 20;

export function gradesSuite(world: () => World): void {
  describe("a graded bet", () => {
    const assertStillNo = inSequence();
    let admin: Commands;
    let bettor: Commands;

    beforeAll(async () => {
      const signIn = async (username: string, password: string): Promise<Commands> => {
        const client = new QuorumbookClient({ url: `http://127.0.0.1:${world().system.port}` });
        expect(await client.login(username, password)).toBeNull();
        return client.commands;
      };
      await world().admin.http.post("/api/admin/bankroll", { amount: FUNDS, reason: "Grades" });
      admin = await signIn(ADMIN.username, ADMIN.password);
      bettor = await signIn((await world().richBettor(FUNDS)).username, PASSWORD);
      // An example fixes the odds of one outcome, and the others' are arbitrary.
      valueOf(await admin.setRules({ refuseImplausibleOdds: false, reason: "Grades" }));
    });
    afterAll(
      async () => void valueOf(await admin.setRules({ refuseImplausibleOdds: true, reason: "Grades" })),
    );

    it.each(gradedBets())("on $type $outcome is $grade and pays $paid (row %$)", async (row) => {
      const { outcome, stake, deduction } = row;
      const odds = Math.ceil((row.payoutAgreed * 10_000) / stake) / 10_000;
      const [item] = valueOf(await admin.importFixtures([fixtureOf(row, odds)])).items;
      if (item?.result !== "created") throw new Error(JSON.stringify(item));
      const gameId = item.gameIds[0]!;
      const { bet, balance } = valueOf(await bettor.placeBet({ gameId, outcome, stake, odds }, newKey()));
      if (deduction !== undefined)
        valueOf(await admin.withdrawOutcome(gameId, `opt${RUNNERS}`, "Lame", false, newKey(), deduction));
      const recorded = valueOf(await admin.recordFacts(item.fixtureId!, row.facts));

      const settled = valueOf(await admin.customerBet(bet.id));
      const paid = row.paid ?? 0;
      expect([settled.potentialPayout, settled.grade ?? null, settled.payout, recorded.paid]).toEqual([
        row.payoutAgreed,
        row.grade,
        row.paid,
        paid,
      ]);
      const cause = row.grade === "void" || row.grade === "halfLost" ? "refund" : "payout";
      const statement = valueOf(await admin.customerTransactions(settled.userId, { limit: 1 })).items;
      assertStillNo("lost or doubled write", () =>
        expect(statement).toMatchObject([
          {
            betId: bet.id,
            balance: balance + paid,
            ...(paid === 0 ? { cause: "stake" } : { cause, amount: paid }),
          },
        ]),
      );
    });
  });
}

function fixtureOf({ type, line, period, payoutAgreed }: Row, odds: number): NewFixture {
  const outcomes = {
    "1x2": 3,
    doubleChance: 3,
    drawNoBet: 2,
    total: 2,
    handicap: 2,
    europeanHandicap: 3,
    bothScore: 2,
    correctScore: ((line ?? 3) + 1) ** 2 + 1,
    halfFull: 9,
    outright: RUNNERS,
  }[type];
  const pricing = { odds: Array.from({ length: outcomes }, () => odds), margin: payoutAgreed, tick: 1 };
  return {
    ref: newKey(),
    competition: "Grades",
    name: "Example",
    participants: Array.from({ length: type === "outright" ? RUNNERS : 2 }, (_, at) => `No. ${at + 1}`),
    startsAt: new Date(Date.now() - 60_000).toISOString(),
    inPlay: true,
    markets: [
      { type, ...(line !== undefined && { line }), ...(period !== undefined && { period }), pricing },
    ],
  };
}

function valueOf<Value>(answer: Answer<Value>): Value {
  if (!answer.ok) throw new Error(`${answer.problem.code}: ${answer.problem.detail}`);
  return answer.value;
}
