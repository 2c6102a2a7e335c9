// Fixtures, prices, matches in play, results and their corrections.
import { hash, randomBytes, randomUUID } from "node:crypto";
import {
  COMPETITION,
  type Desk,
  inSeconds,
  type Move,
  type Moves,
  reason,
  withFixture,
  withGame,
  withTeam,
} from "./desk.ts";

const FORCED = { reason, force: true };

export const TRADERS_MOVES: Moves = {
  fixtures: [4, (desk) => listFixtures(desk, 1)],
  prices: [
    3,
    withGame(({ admin, dice }, { id, outcomes }) =>
      admin("PUT /api/games/:id/prices", {
        params: { id },
        body: { odds: oddsFor(outcomes.length, dice.next()) },
      }),
    ),
  ],
  releasedPrices: [
    1,
    withGame(({ admin }, { id }) => admin("DELETE /api/games/:id/prices", { params: { id } })),
  ],
  // Some suspensions stay for a while, so that they meet other stops, elections and restores.
  pause: [
    1,
    withGame(async ({ admin, dice }, { id }) => {
      await admin("POST /api/games/:id/suspend", { params: { id }, body: {} });
      if (dice.chance(0.4)) return;
      await admin("POST /api/games/:id/resume", { params: { id }, body: {} });
    }),
  ],
  pauseOfMatch: [
    1,
    withFixture(async ({ admin, dice }, { id }) => {
      await admin("POST /api/fixtures/:id/suspend", { params: { id }, body: {} });
      if (dice.chance(0.4)) return;
      await admin("POST /api/fixtures/:id/resume", { params: { id }, body: {} });
    }),
  ],
  score: [
    4,
    withFixture(({ admin, dice }, { id }) =>
      admin("PUT /api/fixtures/:id/live", {
        params: { id },
        body: { phase: "firstHalf", minute: dice.between(1, 40), score: [dice.pick([0, 1]), 0] },
      }),
    ),
  ],
  result: [
    3,
    withFixture(({ admin, dice }, { id }) => {
      const facts = { state: "final" as const, score: [dice.pick([0, 1, 2]), dice.pick([0, 1])] };
      return admin("POST /api/fixtures/:id/facts", { params: { id }, body: { facts, reason } });
    }),
  ],
  verdict: [
    3,
    withGame(async ({ admin, dice }, { id, status, outcomes }) => {
      const [params, winner] = [{ id }, dice.pick(outcomes).key];
      if (status === "settled")
        return await admin("POST /api/games/:id/resettle", { params, body: { winner, reason } });
      await admin("POST /api/games/:id/close", { params, body: {} });
      await admin("POST /api/games/:id/settle", { params, body: { winner } });
      return (
        dice.chance(0.3) && admin("POST /api/games/:id/resettle", { params, body: { push: true, reason } })
      );
    }),
  ],
  gameCorrection: [4, withGame((desk, { id }) => oneOf(desk, correctionsOfGame(id)))],
  fixtureCorrection: [7, withFixture((desk, { id }) => oneOf(desk, correctionsOfFixture(id)))],
  race: [1, runRace],
  draw: [1, runDraw],
  teams: [
    2,
    withTeam(async ({ admin, dice }, { id }) => {
      const [params, name] = [{ id }, `Alias ${dice.between(1, 999)}`];
      await admin("PATCH /api/teams/:id", { params, body: { shortName: `H${id}` } });
      await admin("POST /api/teams/:id/join", { params, body: { name, reason } });
      await admin("POST /api/teams/:id/part", { params, body: { name, reason } });
    }),
  ],
  ratings: [
    1,
    withTeam(async ({ admin, dice }, { name }) => {
      await admin("PUT /api/ratings", { body: { ratings: [{ name, points: dice.between(1_200, 1_900) }] } });
      await admin("PUT /api/competitions", { body: { name: COMPETITION, sport: "football", reason } });
    }),
  ],
};

/** Half of the matches begin within seconds, and are then offered in play. */
export function listFixtures({ admin, dice }: Desk, number = 4): Promise<unknown> {
  const fixtures = Array.from({ length: number }, () => {
    const ref = randomUUID().slice(0, 8);
    const inPlay = dice.chance(0.5);
    return {
      ref,
      competition: COMPETITION,
      sport: "football" as const,
      participants: [`Harbour ${ref}`, `Hill ${ref}`],
      startsAt: inSeconds(inPlay ? dice.between(2, 10) : 3_600),
      ...(inPlay && { inPlay, delayMs: 1_000 }),
      model: { expectedGoals: [1.5, 1.1] },
      markets: [{ type: "1x2" as const }, { type: "total" as const, line: 2.5 }],
    };
  });
  return admin("POST /api/fixtures", { body: { fixtures } });
}

function oddsFor(outcomes: number, shift: number): number[] {
  return Array.from({ length: outcomes }, (_, at) =>
    Number((0.9 * outcomes + (at === 0 ? shift / 10 : 0)).toFixed(2)),
  );
}

const oneOf = (desk: Desk, moves: readonly Move[]): Promise<unknown> => desk.dice.pick(moves)(desk);

function correctionsOfGame(id: number): Move[] {
  const params = { id };
  return [
    ({ admin }) => admin("POST /api/games/:id/void", { params, body: { reason } }),
    ({ admin }) =>
      admin("POST /api/games/:id/void-bets", { params, body: { from: inSeconds(-5), ...FORCED } }),
    ({ admin }) => admin("PUT /api/games/:id/limit", { params, body: { marginMax: 900_000, reason } }),
  ];
}

function correctionsOfFixture(id: number): Move[] {
  const params = { id };
  return [
    ({ admin }) =>
      admin("POST /api/fixtures/:id/void-bets", { params, body: { from: inSeconds(-5), ...FORCED } }),
    ({ admin }) =>
      admin("POST /api/fixtures/:id/start", { params, body: { startsAt: inSeconds(-3), reason } }),
    ({ admin }) => admin("PATCH /api/fixtures/:id", { params, body: { name: `Match ${id}`, reason } }),
    ({ admin }) => admin("PUT /api/fixtures/:id/model", { params, body: { expectedGoals: [1.2, 1.3] } }),
    ({ admin, dice }) =>
      admin("PUT /api/fixtures/:id/control", { params, body: { by: dice.pick(["hand", "feed"] as const) } }),
    ({ admin }) =>
      admin("POST /api/admin/fixtures/:id/pass-late-bets", { params, body: { until: inSeconds(0) } }),
  ];
}

/** A runner is withdrawn from a race, and one from a market that stands alone. */
async function runRace({ admin }: Desk): Promise<void> {
  const [ref, runners] = [randomUUID().slice(0, 8), ["Comet", "Dancer", "Echo", "Flint"]];
  const race = {
    ref,
    competition: "Harbour Races",
    sport: "racing" as const,
    participants: runners,
    name: ref,
  };
  await admin("POST /api/fixtures", { body: { fixtures: [{ ...race, startsAt: inSeconds(3_600) }] } });
  for (const { id } of (await admin("GET /api/fixtures", { query: { ref } }))?.items ?? [])
    await admin("POST /api/fixtures/:id/withdraw", { params: { id }, body: { participant: 1, ...FORCED } });
  const game = await admin("POST /api/games", {
    body: { question: ref, category: "real", outcomes: runners },
  });
  if (game === undefined) return;
  const params = { id: game.id };
  await admin("POST /api/games/:id/reschedule", { params, body: { closesAt: inSeconds(5), reason } });
  await admin("POST /api/games/:id/withdraw", { params, body: { outcome: "opt1", ...FORCED } });
}

async function runDraw({ admin }: Desk): Promise<void> {
  const seeds = [randomBytes(32), randomBytes(32)];
  const draw = { commitments: seeds.map((seed) => hash("sha256", seed)), revealBy: inSeconds(3_600) };
  const game = await admin("POST /api/games", {
    body: { question: "Heads or tails?", category: "virtual", outcomes: ["Heads", "Tails"], draw },
  });
  if (game === undefined) return;
  const params = { id: game.id };
  await admin("POST /api/games/:id/close", { params, body: {} });
  for (const seed of seeds)
    await admin("POST /api/games/:id/reveal", { params, body: { seed: seed.toString("hex") } });
}
