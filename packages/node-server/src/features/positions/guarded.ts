// The routes in `contract.ts` that can need a second admin.
import { gameId, type VoidBetsQuery } from "@quorumbook/betting-core";
import { asPreviewed } from "../approvals/effects.ts";
import type { Draft, GuardedRoutes, Scene, Value } from "../approvals/guarded.ts";
import { counted, labelOf, marketName, matchName, oddsText, orRefusal } from "../approvals/lookups.ts";
import { voiding } from "../approvals/voids.ts";
import type { POSITION_ROUTES } from "./contract.ts";
import { previewVoids } from "./preview-voids.ts";
import { spanOf } from "./span.ts";
import { requirePreviewed } from "../approvals/checks.ts";

const KINDS = {
  single: "Bet",
  leg: "Accumulator leg",
  waiting: "Waiting request",
  sale: "Cash-out",
} as const;

export const GUARDED_POSITIONS: GuardedRoutes<typeof POSITION_ROUTES> = {
  "POST /api/games/:id/void-bets": {
    effect: ({ params, body }, services, call) =>
      asPreviewed(
        body,
        previewVoids(services, call, { gameId: gameId(params.id), ...spanOf(body.from, body.until) }),
      ),
    check: async ({ params, body }, { services, call }) =>
      requirePreviewed(
        body,
        await previewVoids(services, call, { gameId: gameId(params.id), ...spanOf(body.from, body.until) }),
      ),
    ...voiding(
      ({ params, body }) => ({
        type: "span",
        span: { gameId: gameId(params.id), ...spanOf(body.from, body.until) },
      }),
      ({ params, body }, scene) =>
        spanDraft(scene, { gameId: gameId(params.id), ...spanOf(body.from, body.until) }),
    ),
  },
  "POST /api/fixtures/:id/void-bets": {
    effect: ({ params, body }, services, call) =>
      asPreviewed(body, previewVoids(services, call, spanOfMatch(params.id, body))),
    keys: ({ body }, key) => ({ keys: [key], mayGoOn: body.inSlices === true }),
    check: async ({ params, body }, { services, call }) =>
      requirePreviewed(body, await previewVoids(services, call, spanOfMatch(params.id, body))),
    ...voiding(
      ({ params, body }) => ({ type: "span", span: spanOfMatch(params.id, body) }),
      ({ params, body }, scene) => spanDraft(scene, spanOfMatch(params.id, body)),
    ),
  },
};

function spanOfMatch(
  fixtureId: number,
  { from, until, inSlices }: { readonly from: string; readonly until?: string; readonly inSlices?: true },
): VoidBetsQuery {
  return { fixtureId, ...spanOf(from, until), ...(inSlices && { inSlices }) };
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
  if (typeof preview === "string") return { ...draft, previewHashes: [null] };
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
