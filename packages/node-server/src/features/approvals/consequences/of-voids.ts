// Voids of bets, cash-outs and runners. Only a non-runner tells customers something, so only it stops markets.
import { betId, type CommandOf, gameId, type VoidBetsQuery } from "@quorumbook/betting-core";
import type { Stops } from "@quorumbook/betting-core/internal";
import { previewWithdrawal } from "../../games/preview-withdrawal.ts";
import { wireOdds } from "../../games/wire-pricing.ts";
import { previewVoids } from "../../positions/preview-voids.ts";
import { spanOf } from "../../positions/span.ts";
import type { Consequence, Consequences, Draft, Scene, Value } from "./consequence.ts";
import { heldByDecision, type HeldDecision } from "./held-money.ts";
import {
  counted,
  gainOf,
  gainsOf,
  labelOf,
  marketName,
  matchName,
  oddsText,
  orRefusal,
  wouldRefuse,
} from "./lookups.ts";

const STATUSES: Readonly<Record<string, string>> = { cashedOut: "cashed out" };
const KINDS = {
  single: "Bet",
  leg: "Accumulator leg",
  waiting: "Waiting request",
  sale: "Cash-out",
} as const;

export const OF_VOIDS = {
  "POST /api/admin/bets/:id/void": voiding(
    ({ params, body: { odds } }) => ({
      type: "voidBet",
      betId: betId(params.id),
      ...(odds !== undefined && { odds: wireOdds(odds, "/odds") }),
    }),
    ({ params, body: { odds } }, scene) =>
      odds === undefined
        ? betDraft(scene, params.id, "Void a bet", "void")
        : betDraft(scene, params.id, "Correct the odds of a bet", `placed again at ${oddsText(odds, 1)}`),
  ),
  "POST /api/admin/bets/:id/void-sale": voiding(
    ({ params }) => ({ type: "voidSale", betId: betId(params.id) }),
    ({ params }, scene) => betDraft(scene, params.id, "Void a cash-out", "stands again"),
  ),
  "POST /api/admin/multiples/:id/void": voiding(
    ({ params }) => ({ type: "voidMultiple", multipleId: params.id }),
    ({ params }, scene) => multipleDraft(scene, params.id, "Void an accumulator", "void"),
  ),
  "POST /api/admin/multiples/:id/void-sale": voiding(
    ({ params }) => ({ type: "voidMultipleSale", multipleId: params.id }),
    ({ params }, scene) => multipleDraft(scene, params.id, "Void a cash-out", "stands again"),
  ),
  "POST /api/games/:id/void-bets": voiding(
    ({ params, body }) => ({
      type: "span",
      span: { gameId: gameId(params.id), ...spanOf(body.from, body.until) },
    }),
    ({ params, body }, scene) =>
      spanDraft(scene, { gameId: gameId(params.id), ...spanOf(body.from, body.until) }),
  ),
  "POST /api/fixtures/:id/void-bets": voiding(
    ({ params, body }) => ({ type: "span", span: spanOfMatch(params.id, body) }),
    ({ params, body }, scene) => spanDraft(scene, spanOfMatch(params.id, body)),
  ),
  "POST /api/games/:id/withdraw": {
    stops({ params: { id } }, { book }) {
      const fixtureId = book.game(gameId(id))?.fixtureId;
      return fixtureId === undefined ? { games: [id] } : wholeRace(fixtureId);
    },
    holds: null,
    summary: ({ params: { id }, body }, scene) =>
      runnerDraft(scene, marketName(scene, id), labelOf(scene.book.game(gameId(id)), body.outcome), {
        type: "withdrawOutcome",
        actor: scene.call.actor,
        gameId: gameId(id),
        ...body,
      }),
  },
  "POST /api/fixtures/:id/withdraw": {
    stops: ({ params: { id } }) => wholeRace(id),
    holds: null,
    summary: ({ params: { id }, body }, scene) =>
      runnerDraft(scene, matchName(scene, id), scene.book.fixture(id)?.participants[body.participant - 1], {
        type: "withdrawRunner",
        actor: scene.call.actor,
        fixtureId: id,
        ...body,
      }),
  },
} satisfies Partial<Consequences>;

/**
 * The odds of the other runners are too long from now on, and backing all of them can be a sure win. So the race stops as
 * for a postponement, which reaches all of its own markets, also later ones.
 */
function wholeRace(fixtureId: number): Stops {
  return { results: [{ fixtureId, facts: { state: "postponed" } }] };
}

/** The decision gives both the hold and the sums of the summary. */
function voiding<Request>(
  decisionOf: (request: Request) => HeldDecision,
  draftOf: (request: Request, scene: Scene) => Draft | Promise<Draft>,
): Consequence<Request> {
  return {
    stops: null,
    holds: (request, scene) => heldByDecision(scene, decisionOf(request)),
    async summary(request, scene) {
      const draft = await draftOf(request, scene);
      return {
        ...draft,
        gains: new Map([...(draft.gains ?? []), ...(await gainsOf(scene, decisionOf(request)))]),
      };
    },
  };
}

function spanOfMatch(
  fixtureId: number,
  { from, until, inSlices }: { readonly from: string; readonly until?: string; readonly inSlices?: true },
): VoidBetsQuery {
  return { fixtureId, ...spanOf(from, until), ...(inSlices && { inSlices }) };
}

function betDraft(scene: Scene, id: number, title: string, after: string): Draft {
  const { book, money } = scene;
  const bet = book.bet(betId(id));
  if (bet === undefined) return { title, warnings: [wouldRefuse(`There is no bet ${id}.`)] };
  const label = labelOf(book.game(bet.gameId), bet.outcome);
  return {
    title,
    subject: `${money(bet.stake)} on ${label} at ${oddsText(bet.odds)} (bet ${id}, ${marketName(scene, bet.gameId)})`,
    values: statusValues(scene, bet, after),
    gains: gainOf(bet.userId),
  };
}

function multipleDraft(scene: Scene, id: number, title: string, after: string): Draft {
  const multiple = scene.book.multiples.get(id);
  if (multiple === undefined) return { title, warnings: [wouldRefuse(`There is no accumulator ${id}.`)] };
  return {
    title,
    subject: `Accumulator ${id}: ${scene.money(multiple.cost)} on ${counted(multiple.legs.length, "leg")}`,
    values: statusValues(scene, multiple, after),
    gains: gainOf(multiple.userId),
  };
}

function statusValues(
  { money }: Scene,
  { status, payout }: { readonly status: string; readonly payout?: number | null },
  after: string,
): Value[] {
  return [
    ["Status", after, STATUSES[status] ?? status],
    ["Paid so far", payout ? money(payout) : undefined],
  ];
}

async function spanDraft(scene: Scene, span: VoidBetsQuery): Promise<Draft> {
  const { book, money, time } = scene;
  const period: Value = [
    "Period",
    `from ${time(span.from)}${span.until ? ` until ${time(span.until)}` : " on"}`,
  ];
  const subject = "gameId" in span ? marketName(scene, span.gameId) : matchName(scene, span.fixtureId);
  const draft = { title: "Void late bets", subject, values: [period] };
  const preview = await orRefusal(() => previewVoids(scene.services, scene.call, span));
  if (typeof preview === "string")
    return { ...draft, warnings: [wouldRefuse(preview)], previewHashes: [null] };
  const {
    betIds,
    refunded,
    legs = 0,
    sales = 0,
    positions = [],
    excess,
    nextFrom,
    previewHash = null,
  } = preview;
  const listed = positions.map(({ kind, at, gameId: id, outcome, stake, odds, price }): Value => {
    const terms = `${money(stake)} on ${labelOf(book.game(id), outcome)} at ${oddsText(odds)}`;
    return [`${KINDS[kind]}, ${time(at)}`, price === undefined ? terms : `${terms}, for ${money(price)}`];
  });
  return {
    ...draft,
    values: [period, ...listed],
    notes: [
      `It voids ${counted(betIds.length, "bet")} with stakes of ${money(refunded)}, ${counted(legs, "accumulator leg")} and ${counted(sales, "cash-out")}.`,
    ],
    warnings: [
      nextFrom !== undefined && "These counts are those of the first slice, and more bets follow.",
      excess > 0 && `The house could then lose ${money(excess)} more than its reserve.`,
    ],
    previewHashes: [previewHash],
  };
}

async function runnerDraft(
  { services, book, money }: Scene,
  subject: string,
  runner: string | undefined,
  command: CommandOf<"withdrawOutcome" | "withdrawRunner">,
): Promise<Draft> {
  const draft = { title: "Withdraw a runner", subject };
  const preview = await orRefusal(() => previewWithdrawal(services, command));
  if (typeof preview === "string") return { ...draft, warnings: [wouldRefuse(preview)] };
  const { betIds, voided, refunded, deduction, legs, excess } = preview;
  const bets = betIds.flatMap((id) => book.bet(id) ?? []);
  const gains = [...Map.groupBy(bets, ({ userId }) => userId)].map(
    ([userId, own]) =>
      [userId, own.reduce((sum, { stake, stakeLeft = stake }) => sum + stakeLeft, 0)] as const,
  );
  return {
    ...draft,
    values: [
      ["Withdrawn", runner],
      ["Deduction from the winnings of other bets", `${deduction} %`],
    ],
    gains: new Map(gains),
    notes: [
      `It voids ${counted(voided, "bet")}, and returns stakes of ${money(refunded)}.`,
      legs !== undefined &&
        `It voids ${counted(legs, "accumulator leg")}, whose payouts are not in these sums.`,
    ],
    warnings: [
      voided > betIds.length && `The customers' sums cover only the first ${betIds.length} bets.`,
      excess > 0 && `The house could then lose ${money(excess)} more than its reserve.`,
    ],
  };
}
