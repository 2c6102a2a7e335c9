// Fixtures, prices, live scores and results.

import type { FixtureView, MarketKind } from "../../../src/index.ts";
import { outcomeNames } from "../../../src/markets/market-names.ts";
import { type Fields, type Market, reason } from "../../contract/desk.ts";
import { DAY, HOUR } from "../../fixtures.ts";
import type { Moves, Scene } from "./scene.ts";

const RUNNERS = 6;

export const MATCH_MOVES: Moves = {
  putFixture: [6, fixture],
  changeFixture: [
    1.5,
    (scene) => ({
      fixtureId: scene.fixture().id,
      to: scene.dice.pick(["suspended", "open", "open"]),
      ...scene.since(3, 50, { keepPrices: true }),
      ...scene.since(3, 20, { byFeed: true }),
    }),
  ],
  setLive: [5, live],
  recordStart: [
    2,
    (scene) => {
      const { id, realStart } = scene.fixture(4);
      const before = scene.dice.pick([-HOUR, 0, 5_000, DAY, 90 * DAY]);
      const startsAt = realStart !== undefined && scene.dice.percent(60) ? scene.now : scene.now - before;
      return { fixtureId: id, startsAt, ...scene.dice.sometimes(70, { feed: "one" }) };
    },
  ],
  setModel: [
    0.6,
    (scene) => ({ fixtureId: scene.fixture().id, ...scene.dice.sometimes(80, { model: model(scene) }) }),
  ],
  setControl: [0.3, (scene) => ({ fixtureId: scene.fixture().id, by: scene.dice.pick(["hand", "feed"]) })],
  renameFixture: [
    0.3,
    (scene) => ({ fixtureId: scene.fixture().id, name: `Match ${scene.book.index}`, reason }),
  ],
  joinTeams: [
    0.5,
    ({ dice }) => ({
      teamId: dice.between(1, 3),
      ...dice.pick([{ otherId: dice.between(1, 8) }, { name: `Aton ${dice.below(25)}` }]),
      reason,
    }),
  ],
  partTeam: [
    0.4,
    ({ dice }) => ({
      teamId: dice.between(1, 6),
      ...dice.pick([{ competitionId: 1 }, { name: `Aton ${dice.below(25)}` }]),
      reason,
    }),
  ],
  rateTeams: [
    0.2,
    ({ dice }) => ({
      sport: "football",
      ratings: [{ name: `Aton ${dice.below(25)}`, points: dice.between(1000, 4500) }],
    }),
  ],
  describeTeam: [0.2, ({ dice }) => ({ teamId: dice.between(1, 6), shortName: dice.pick(["A", "B"]) })],
  setCompetition: [
    0.3,
    ({ dice }) => ({
      sport: "football",
      name: dice.pick(["League", "Cup"]),
      ...dice.sometimes(50, { sameAs: dice.between(1, 2) }),
      reason,
    }),
  ],
  reportFeed: [
    0.4,
    ({ dice, book, now }) => ({
      name: dice.pick(["one", "two"]),
      report: {
        waiting: [],
        ...(book.version >= 4 && {
          notices: [reason],
          proposals: [{ kind: "start", fixtureId: dice.between(1, 9), reason, since: now, startsAt: now }],
        }),
      },
      ...dice.sometimes(70, { validMs: dice.pick([5_000, DAY]) }),
    }),
  ],
  withdrawRunner: [
    1.2,
    (scene) => ({
      fixtureId: 3 * Math.max(1, Math.floor(scene.fixture().id / 3)),
      participant: scene.dice.between(1, RUNNERS),
      deduction: scene.dice.pick(["rule4", "rule4", 0, 5, 45, 90]),
      ...scene.why(),
    }),
  ],
  recordFacts: [
    5,
    (scene) => {
      const played = scene.fixture(scene.dice.pick([0, 3, 5]));
      return {
        fixtureId: played.id,
        facts: factsOf(scene, played),
        // A correction needs a reason.
        ...scene.dice.sometimes(scene.isClean ? 0 : 80, { reason }),
        ...(scene.book.version >= 9 && scene.dice.sometimes(30, { listed: { source: "file-1" } })),
      };
    },
  ],
  createGame: [
    0.4,
    (scene) => {
      const outcomes = ["Red", "Green", "Blue", "Black"].slice(scene.dice.below(3));
      const game = { question: "Which?", outcomes, pricing: pricing(scene, outcomes.length, 50) };
      const named = scene.since(10, 50, { ref: `q${scene.dice.below(20)}`, competition: "Cup" });
      return { ...game, category: "real", ...scene.since(9, 50, { isQuestion: true }), ...named };
    },
  ],
  setPrices: [
    3,
    (scene) => {
      const { id, outcomes } = scene.game(scene.dice.pick(["open", "suspended"]));
      return {
        gameId: id,
        odds: outcomes.map(({ withdrawn }) => (withdrawn ? 0 : scene.odds(outcomes.length))),
        ...scene.dice.sometimes(30, { validMs: scene.dice.pick([1_000, 60_000, DAY]) }),
      };
    },
  ],
  releasePrices: [0.5, (scene) => ({ gameId: scene.game().id })],
  describeGame: [
    0.6,
    (scene) => ({
      gameId: scene.game("open").id,
      text: scene.dice.pick(["", "By the referee.", "By the paper."]),
      add: scene.dice.percent(70),
    }),
  ],
  suspendGame: [0.5, (scene) => ({ gameId: scene.game("open").id })],
  resumeGame: [
    2,
    (scene) => ({ gameId: scene.game("suspended").id, ...scene.since(3, 70, { keepPrices: true }) }),
  ],
  closeGame: [0.8, (scene) => ({ gameId: scene.game().id })],
  rescheduleGame: [
    0.6,
    (scene) => ({ gameId: scene.game().id, reason, ...scene.dice.sometimes(50, { closesAt: scene.time() }) }),
  ],
};

/** Every third fixture is a race. Sides come again, so that some legs cannot be combined. */
function fixture(scene: Scene): Fields<"putFixture"> {
  const { dice } = scene;
  const number = dice.percent(70) ? scene.fixtures + 1 : scene.recent(scene.fixtures, 4);
  const sides = number % 3 === 0 ? RUNNERS : 2;
  // Every second pair of matches is a tie.
  const leg = scene.book.version >= 4 && sides === 2 && number % 6 > 3 ? number % 3 : undefined;
  const first = number - (leg === 2 ? 1 : 0);
  const participants = Array.from({ length: sides }, (_, at) => `${"ABCDEF"[at]}ton ${first % 25}`);
  if (leg === 2) participants.reverse();
  const isModelled = sides === 2 && scene.book.version >= 3 && dice.percent(45);
  const markets = kindsOf(scene, sides, leg !== undefined).map((kind): Market => {
    const isUsual = kind.type === "1x2" || (kind.type === "total" && kind.line === 10);
    if (isModelled && !(leg && kind.type === "winner") && dice.percent(85)) return { ...kind, pricing: {} };
    if (isUsual)
      return { ...kind, pricing: { odds: kind.line ? [19_000, 19_500] : [19_500, 36_000, 41_000] } };
    const hasOneWinner = kind.type !== "doubleChance" && !(kind.type === "outright" && kind.line !== 4);
    return {
      ...kind,
      pricing: pricing(scene, outcomeNames(kind, participants).length, hasOneWinner ? 88 : 100),
    };
  });
  return {
    ref: `match-${number}`,
    competition: "League",
    name: `Match ${number}`,
    participants,
    startsAt: dice.percent(15) ? scene.now : scene.time(),
    inPlay: dice.percent(70),
    delayMs: dice.pick([0, 0, 1, 2_000, 30_000]),
    markets,
    ...(leg && { tie: { ref: `tie-${first}`, leg } }),
    ...(isModelled && { model: model(scene) }),
    ...scene.since(3, 30, { updatePrices: true }),
    ...scene.since(4, 6, { provisional: true }),
    ...(scene.book.version >= 5 &&
      number % 6 === 1 && {
        stage: "knockOut",
        neutral: true,
        ...(!isModelled && { guess: { unknownSides: [2] } }),
      }),
    ...scene.since(4, 30, {
      round: `Round ${dice.below(3)}`,
      source: { name: dice.pick(["one", "two"]), id: String(dice.below(3)) },
      ...(sides === 2 && { teams: [{ id: dice.between(1, 6) }, { shortName: "B" }] }),
    }),
    ...(scene.book.version >= 9 &&
      dice.sometimes(30, {
        listed: { source: `file-${dice.below(6)}`, keep: dice.percent(20) },
        regrouped: true,
      })),
    ...scene.since(3, 20, {
      feed: { name: dice.pick(["one", "two"]), updatedAt: scene.now - dice.pick([0, HOUR]) },
    }),
  };
}

function kindsOf({ book, dice }: Scene, sides: number, isLeg: boolean): MarketKind[] {
  if (sides > 2) return [4, 8, 12].slice(0, dice.between(1, 3)).map((line) => ({ type: "outright", line }));
  const others: MarketKind[] = [
    { type: "doubleChance" },
    { type: "drawNoBet" },
    { type: "bothScore" },
    { type: "halfFull" },
    { type: "correctScore", line: 8 },
    { type: "europeanHandicap", line: 4 },
    { type: "handicap", line: dice.between(-6, 6) },
    { type: "total", line: dice.between(1, 9), period: "firstHalf" },
    { type: "1x2", period: "firstHalf" },
    ...(book.version >= 3 ? [{ type: "winner" } as const] : []),
  ];
  return [
    { type: "1x2" },
    { type: "total", line: 10 },
    ...others.filter(({ type }) => dice.percent(isLeg && type === "winner" ? 80 : 22)),
  ];
}

function pricing(scene: Scene, outcomes: number, quotedShare: number): Market["pricing"] {
  const { dice } = scene;
  const margin = dice.sometimes(30, { margin: dice.pick([5_000, 1_000_000]) });
  const each = <Item>(make: (at: number) => Item) => Array.from({ length: outcomes }, (_, at) => make(at));
  if (dice.percent(quotedShare)) return { ...margin, odds: each(() => scene.odds(outcomes)) };
  const strategy = dice.pick(["ratio/pre", "ratio/post", "cpmm", "lmsr", "tote"]);
  return { ...margin, strategy, prior: each((at) => Math.floor((10_000 + at) / outcomes)) };
}

function model({ dice, book }: Scene): NonNullable<Fields<"setModel">["model"]> {
  return {
    expectedGoals: [dice.pick([0.6, 1.7]), dice.pick([1.1, 2.4])],
    pauseMs: dice.pick([0, 1_000]),
    ...(book.version >= 4 && dice.sometimes(20, { guessed: true })),
  };
}

function live(scene: Scene): Fields<"setLive"> {
  const { dice } = scene;
  const { id, live: before } = scene.fixture();
  const { index } = scene.book;
  const phase = dice.pick([
    "firstHalf",
    "halfTime",
    "secondHalf",
    before?.phase ?? "firstHalf",
    before?.phase ?? "ended",
  ]);
  const score = before && dice.percent(60) ? before.score : ([dice.below(3), dice.below(2)] as const);
  return {
    fixtureId: id,
    live: {
      phase,
      minute: phase === "firstHalf" ? dice.below(48) : dice.between(45, 95),
      score,
      ...(/halfTime|secondHalf/.test(phase) && { halfTime: before?.halfTime ?? score }),
      ...dice.sometimes(30, { validMs: dice.pick([1_000, 60_000, DAY]) }),
      ...scene.since(4, phase.endsWith("Half") ? 30 : 0, { added: dice.below(13) }),
      ...(scene.book.version >= 5 && index % 3 === 0 && { redCards: [score[1], index % 2], lagMs: 2_000 }),
      ...(scene.book.version >= 7 &&
        index % 2 === 0 && { stoppage: ["penalty", "review"][index % 7] ?? "none" }),
      ...scene.since(4, score[0] > 0 ? 30 : 0, {
        goalTimes: [{ side: 1, fellAt: scene.now - dice.below(9_000) }],
      }),
    },
  };
}

function factsOf(scene: Scene, played: FixtureView): Fields<"recordFacts">["facts"] {
  const { dice } = scene;
  if (dice.percent(10)) return { state: "postponed" };
  if (played.participants.length > 2) {
    if (dice.percent(15)) return { state: "abandoned" };
    const out = new Set(played.withdrawn?.map(({ participant }) => participant));
    const running = played.participants.map((_, at) => at + 1).filter((number) => !out.has(number));
    return { state: "final", order: [...Map.groupBy(running, () => dice.below(8)).values()] };
  }
  const halfTime = played.live?.halfTime ?? ([dice.below(2), dice.below(2)] as const);
  const score = [halfTime[0] + dice.below(3), halfTime[1] + dice.below(3)] as const;
  if (dice.percent(12)) return { state: "halfTime", halfTime };
  if (dice.percent(12)) return { state: "abandoned", score, ...dice.sometimes(50, { halfTime }) };
  const winner = score[0] === score[1] ? dice.between(1, 2) : score[0] > score[1] ? 1 : 2;
  if (scene.book.version >= 4 && dice.percent(25)) return { state: "final", score, partial: true };
  if (scene.book.version >= 4 && played.facts?.state === "final" && played.facts.halfTime === undefined)
    return { ...played.facts, halfTime: [0, 0], partial: true };
  if (played.tie !== undefined) return { state: "final", score, halfTime, partial: true };
  const confirmed = scene.book.version >= 6 && scene.book.index % 2 === 0 && { confirmed: true };
  return { state: "final", score, halfTime, ...scene.since(3, 100, { winner }), ...confirmed };
}
