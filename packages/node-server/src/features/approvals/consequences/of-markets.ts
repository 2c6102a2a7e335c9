// Prices, limits, times and names. They concern later bets, so they neither decide a market nor move a balance.
import { gameId, type GameView } from "@quorumbook/betting-core";
import { limitOf } from "../../../security/approval-limits.ts";
import { changedValues, textOf } from "./changed-values.ts";
import type { Consequence, Consequences, Draft, Scene, Value } from "./consequence.ts";
import { counted, marketName, matchName, oddsText } from "./lookups.ts";

type Import = Parameters<Consequences["POST /api/fixtures"]["summary"]>[0];

export const OF_MARKETS = {
  "POST /api/games": forLaterBets(({ body: { question, draw, startsAt, closesAt, ...terms } }, scene) => ({
    title: "Open a market",
    subject: question,
    values: [
      ...changedValues(scene, terms).map(([name, after]): Value => [name, after]),
      ["Starts", startsAt ? scene.time(startsAt) : undefined],
      ["Closes", closesAt ? scene.time(closesAt) : undefined],
      ["Decided by", draw ? `a draw with ${counted(draw.commitments.length, "seed")}` : undefined],
    ],
  })),
  "POST /api/fixtures": {
    ...forLaterBets<Import>(({ body: { fixtures }, query }, scene) => ({
      title: `Import ${counted(fixtures.length, "match", "matches")}`,
      values: fixtures.map(({ ref, participants, startsAt, ...terms }): Value => {
        const known = scene.book.fixture(ref);
        return [
          `${participants.join(" – ")} (${ref})`,
          `${scene.time(startsAt)}, ${textOf(scene, "", terms)}`,
          known && `${known.name}, ${scene.time(known.startsAt)}`,
        ];
      }),
      notes: [query.prices === "update" && "Matches that the book has already get these prices."],
    })),
    // An earlier start tells that the match is under way, or soon will be.
    stops: ({ body: { fixtures } }, { book }) => ({
      starts: fixtures.flatMap(({ ref, startsAt: asked, listed }) => {
        const [known, startsAt] = [book.fixture(ref), Date.parse(asked)];
        return known && listed?.keep !== true && startsAt >= 0 && startsAt < known.startsAt
          ? { fixtureId: known.id, startsAt }
          : [];
      }),
    }),
  },
  "PATCH /api/fixtures/:id": forLaterBets(({ params: { id }, body }, scene) => {
    const match = scene.book.fixture(id);
    return {
      title: "Rename a match",
      subject: matchName(scene, id),
      values: [
        ["Sides", body.participants?.join(" – "), match?.participants.join(" – ")],
        ["Name", body.name, match?.name],
        ["Competition", body.competition, match?.competition],
      ],
      warnings: [
        body.participants &&
          "Bets keep their position, so a bet on the first side is then on the new first side.",
      ],
    };
  }),
  "PUT /api/games/:id/prices": forLaterBets(({ params: { id }, body }, scene) => ({
    title: "Set prices",
    subject: marketName(scene, id),
    values: priceValues(scene.book.game(gameId(id)), body.odds),
  })),
  "PUT /api/prices": forLaterBets(({ body: { prices } }, scene) => ({
    title: `Set the prices of ${counted(prices.length, "market")}`,
    values: prices.map(({ gameId: id, odds }) => [
      marketName(scene, id),
      odds.map((price) => oddsText(price, 1)).join(" / "),
      scene.book
        .game(gameId(id))
        ?.outcomes.map((outcome) => oddsText(outcome.odds))
        .join(" / "),
    ]),
  })),
  "PUT /api/fixtures/:id/model": forLaterBets(({ params: { id }, body }, scene) => ({
    title: body === null ? "Remove a pricing model" : "Set a pricing model",
    subject: matchName(scene, id),
    values: changedValues(scene, body ?? {}).map(([name, after]) => [name, after]),
  })),
  "PUT /api/games/:id/limit": forLaterBets(({ params: { id }, body }, scene) => ({
    title: "Raise a limit",
    subject: marketName(scene, id),
    values: [limitValue(scene, body.marginMax, limitOf(scene.book.game(gameId(id))?.pricing))],
  })),
  "PUT /api/fixtures/:id/limit": forLaterBets(({ params: { id }, body }, scene) => ({
    title: "Raise a limit",
    subject: matchName(scene, id),
    values: [limitValue(scene, body.marginMax, scene.book.fixture(id) && scene.book.highestLimit(id))],
    notes: ["Each market of the match gets this limit, also one that is opened later."],
  })),
  "POST /api/games/:id/resume": forLaterBets(({ params: { id } }, scene) => ({
    title: "Resume at old prices",
    subject: marketName(scene, id),
    values: priceValues(scene.book.game(gameId(id))),
  })),
  "POST /api/fixtures/:id/resume": forLaterBets(({ params: { id } }, scene) => ({
    title: "Resume at old prices",
    subject: matchName(scene, id),
    values: priceValues(scene.book.fixture(id)?.main),
  })),
  "POST /api/games/:id/reschedule": forLaterBets(({ params: { id }, body }, scene) => {
    const game = scene.book.game(gameId(id));
    const time = (at: number | string | undefined) => (at === undefined ? undefined : scene.time(at));
    return {
      title: game?.status === "closed" ? "Reopen a market" : "Reschedule a market",
      subject: marketName(scene, id),
      values: [
        ["Starts", time(body.startsAt), time(game?.startsAt)],
        ["Closes", time(body.closesAt ?? body.startsAt), time(game?.closesAt)],
        ...priceValues(game),
      ],
    };
  }),
  "POST /api/teams/:id/join": forLaterBets(({ params, body }, scene) => ({
    title: "Merge two teams",
    values: [["Team", teamName(scene, params.id), body.name ?? teamName(scene, body.otherId)]],
  })),
  "POST /api/teams/:id/part": forLaterBets(({ params, body: { name, competitionId } }, scene) => ({
    title: "Split a team",
    subject: teamName(scene, params.id),
    values: [
      ["Becomes a team of its own", name],
      ["In the competition", competitionId === undefined ? undefined : competitionName(scene, competitionId)],
    ],
  })),
  "PUT /api/competitions": forLaterBets(({ body: { name, sameAs } }, scene) => ({
    title: sameAs === undefined ? "Split a competition" : "Merge two competitions",
    values: [
      [
        name,
        sameAs === undefined ? "a competition of its own" : `the same as ${competitionName(scene, sameAs)}`,
      ],
    ],
  })),
} satisfies Partial<Consequences>;

function forLaterBets<Request>(summary: (request: Request, scene: Scene) => Draft): Consequence<Request> {
  return { stops: null, holds: null, summary };
}

/** @param asked decimal odds; without them, the present ones are listed */
function priceValues(game: GameView | undefined, asked?: readonly (number | null)[]): Value[] {
  return (game?.outcomes ?? []).map(({ label, odds }, position) => [
    `Odds on ${label}`,
    asked === undefined ? oddsText(odds) : oddsText(asked[position], 1),
    oddsText(odds),
  ]);
}

function limitValue({ money }: Scene, after: number, before: number | undefined): Value {
  return [
    "Most that the house may lose on a market",
    money(after),
    before === undefined ? undefined : money(before),
  ];
}

function teamName({ book }: Scene, id = 0): string {
  return book.team(id)?.name ?? `Team ${id}`;
}

function competitionName({ book }: Scene, id: number): string {
  return book.competition(id)?.name ?? `competition ${id}`;
}
