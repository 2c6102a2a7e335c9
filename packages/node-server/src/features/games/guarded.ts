// The routes in `contract.ts` that can need a second admin.
import { type Book, gameId, type GameView } from "@quorumbook/betting-core";
import { SINCE } from "@quorumbook/betting-core/internal";
import { isRaised } from "../../security/approval-limits.ts";
import { heldAsSums } from "../../version-9/held-sums.ts";
import { changedValues } from "../approvals/changed-values.ts";
import { ofItems } from "../approvals/earlier-write.ts";
import { asPreviewed, onlyTheHash } from "../approvals/effects.ts";
import type { Draft, GuardedRoutes, Scene, Value } from "../approvals/guarded.ts";
import { counted, gainsOf, labelOf, marketName, oddsText, orRefusal } from "../approvals/lookups.ts";
import { firstOf, HIGH_LIMIT, OLD_PRICES } from "../approvals/risks.ts";
import { A_DAY, briefly, ofGame, untilItBegins } from "../approvals/watched.ts";
import type { GAME_ROUTES } from "./contract.ts";
import { gameCommand, gameOfRef, withPricing } from "./game-command.ts";
import { gameNotFound } from "./game-now.ts";
import { asDeducted, basisOf, houseNote, priceValues, runnerDraft, wholeRace } from "./market-drafts.ts";
import { previewResult } from "./preview-result.ts";
import { openingRisk, priceRisk } from "./price-risks.ts";
import { gradesText } from "./result-text.ts";
import type { VerdictRequest } from "./schemas.ts";
import { verdict } from "./verdict.ts";
import { requirePreviewed, tryCommand } from "../approvals/checks.ts";
import { merged, refuseChanged } from "../edits/edit.ts";
import { previewWithdrawal } from "./preview-withdrawal.ts";
import { rescheduling, timesEdit } from "./times-edit.ts";
import { wirePrices } from "./wire-pricing.ts";

interface AskedVerdict {
  readonly params: { readonly id: number };
  readonly body: VerdictRequest;
}

const ownGame = ({ params }: Pick<AskedVerdict, "params">) => ({ games: [params.id] });

export const GUARDED_GAMES: GuardedRoutes<typeof GAME_ROUTES> = {
  "POST /api/games": {
    risks({ body }, { book }) {
      const game = withPricing(body, book.rules());
      return {
        settle: game.draw !== undefined && "Whoever has all seeds of a draw settles it.",
        bankroll: isRaised(book, game.pricing) ? HIGH_LIMIT : openingRisk(game),
      };
    },
    check({ body }, scene) {
      // The repeat of a question gets the market that it has opened.
      if (gameOfRef(scene.book, body) === undefined)
        tryCommand(
          scene,
          "createGame",
          gameCommand(withPricing(body, scene.book.rules()), { actor: scene.call.actor }),
        );
    },
    stops: null,
    holds: null,
    summary: ({ body: { question, draw, startsAt, closesAt, ...terms } }, scene) => ({
      title: "Open a market",
      subject: question,
      values: [
        ...changedValues(scene, terms).map(([name, after]): Value => [name, after]),
        ["Starts", startsAt ? scene.time(startsAt) : undefined],
        ["Closes", closesAt ? scene.time(closesAt) : undefined],
        ["Decided by", draw ? `a draw with ${counted(draw.commitments.length, "seed")}` : undefined],
      ],
    }),
  },
  "POST /api/games/:id/resume": {
    risks: ({ params, body }, { book }) => ({
      bankroll: body.keepPrices === true && isRaised(book, knownGame(book, params.id).pricing) && OLD_PRICES,
    }),
    waits: "briefly",
    check: ({ params }, scene) => tryCommand(scene, "resumeGame", { gameId: gameId(params.id) }),
    stops: null,
    holds: null,
    summary: ({ params: { id } }, scene) => ({
      title: "Resume at old prices",
      subject: marketName(scene, id),
      values: priceValues(scene.book.game(gameId(id))),
    }),
  },
  "POST /api/games/:id/void": {
    check: ({ params, body }, scene) => tryCommand(scene, "voidGame", { gameId: gameId(params.id), ...body }),
    stops: ownGame,
    holds: null,
    async summary({ params: { id } }, scene) {
      const draft = { title: "Void a market", subject: marketName(scene, id) };
      if (scene.book.game(gameId(id))?.status === "settled") return draft;
      const gains = await gainsOf(scene, { type: "verdict", gameId: id });
      return { ...draft, gains, notes: ["All stakes that still stand are returned."] };
    },
  },
  "POST /api/games/:id/withdraw": {
    effect: ({ params, body }, services, { actor }) =>
      asDeducted(services, { type: "withdrawOutcome", actor, gameId: gameId(params.id), ...body }),
    check: ({ params, body }, { services, call: { actor } }) =>
      requirePreviewed(
        body,
        previewWithdrawal(services, { type: "withdrawOutcome", actor, gameId: gameId(params.id), ...body }),
      ),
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
  "POST /api/games/:id/settle": {
    // A result tells what is over, so waiting teaches nothing. But these routes can also return the stakes of what still runs.
    waits(request) {
      const { push, grades = [] } = request.body;
      return push === true || grades.includes("void") ? untilItBegins(ofGame(request)) : A_DAY;
    },
    effect: (request, services, call) =>
      asPreviewed(request.body, previewResult(services, call, "settleGame", request, onlyTheHash)),
    basis: ({ params }, scene) => basisOf(scene, [params.id]),
    check: (request, scene) => tryVerdict(scene, "settleGame", request),
    stops: ownGame,
    holds: null,
    summary: (request, scene) => verdictDraft(scene, "settleGame", request),
  },
  "POST /api/games/:id/resettle": {
    effect: (request, services, call) =>
      asPreviewed(request.body, previewResult(services, call, "resettleGame", request, onlyTheHash)),
    basis: ({ params }, scene) => basisOf(scene, [params.id]),
    check: (request, scene) => tryVerdict(scene, "resettleGame", request),
    stops: null,
    async holds(request, scene) {
      const id = gameId(request.params.id);
      const { grades = [] } = await previewResult(
        scene.services,
        scene.call,
        "resettleGame",
        request,
        onlyTheHash,
      );
      const { book, services, call } = scene;
      if (book.version < SINCE.holds && book.archive.gamesAtRest({ gameId: id }).length > 0)
        return await heldAsSums(
          book,
          { type: "verdict", gameId: id, verdict: verdict(request.body) },
          (each) => gainsOf(scene, each),
        );
      await services.archiveAccess.recall({ gameId: id }, call.deadline);
      return { regrades: [{ gameId: id, grades }] };
    },
    summary: (request, scene) => verdictDraft(scene, "resettleGame", request),
  },
  "PUT /api/games/:id/prices": {
    risks: ({ params, body }, { book, now }) => ({
      bankroll: priceRisk(book, knownGame(book, params.id).id, body.odds, now),
    }),
    waits: "briefly",
    check: ({ params, body }, scene) =>
      tryCommand(scene, "setPrices", {
        gameId: gameId(params.id),
        ...body,
        odds: wirePrices(body.odds, "/odds"),
      }),
    stops: null,
    holds: null,
    summary: ({ params: { id }, body }, scene) => ({
      title: "Set prices",
      subject: marketName(scene, id),
      values: priceValues(scene.book.game(gameId(id)), body.odds),
    }),
  },
  "PUT /api/prices": {
    risks: ({ body }, { book, now }) => ({
      bankroll: firstOf(body.prices, (prices) => priceRisk(book, prices.gameId, prices.odds, now)),
    }),
    waits: ({ body }) => briefly({ gameIds: body.prices.map(({ gameId }) => gameId) }),
    keys: ({ body: { prices } }, key, digest) => ({
      ...ofItems(prices, key, digest),
      skipsKeys: prices.some(({ ifPriceVersion }) => ifPriceVersion !== undefined),
    }),
    check: null,
    stops: null,
    holds: null,
    summary: ({ body: { prices } }, scene) => ({
      title: `Set the prices of ${counted(prices.length, "market")}`,
      values: prices.map(({ gameId: id, odds }) => [
        marketName(scene, id),
        odds.map((price) => oddsText(price, 1)).join(" / "),
        scene.book
          .game(gameId(id))
          ?.outcomes.map((outcome) => oddsText(outcome.odds))
          .join(" / "),
      ]),
    }),
  },
  "POST /api/games/:id/reschedule": {
    risks({ params }, { book }) {
      const game = knownGame(book, params.id);
      if (game.status === "closed") return { bankroll: "A closed game would take bets again." };
      return { bankroll: isRaised(book, game.pricing) && "The game's limit is above the default." };
    },
    waits: "briefly",
    check({ params, body }, scene) {
      const edit = timesEdit(scene.book, params.id, body);
      refuseChanged(edit, scene);
      tryCommand(scene, "rescheduleGame", rescheduling(params.id, merged(edit)));
    },
    stops: null,
    holds: null,
    summary: ({ params: { id }, body: asked }, scene) => {
      const body = merged(timesEdit(scene.book, id, asked));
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
    },
  },
};

/** An unknown game is refused here, because two admins may open it before the command reaches the book. */
function knownGame(book: Book, id: number): GameView {
  const game = book.game(gameId(id));
  if (game === undefined) throw gameNotFound(id);
  return game;
}

/** The preview comes first, because it does the work of a large market in slices. */
async function tryVerdict(
  scene: Scene,
  type: "settleGame" | "resettleGame",
  request: AskedVerdict & { readonly body: { readonly previewHash?: string; readonly voided?: boolean } },
): Promise<void> {
  const { params, body } = request;
  await orRefusal(() => previewResult(scene.services, scene.call, type, request, onlyTheHash));
  const { previewHash, voided } = body;
  const fields = {
    gameId: gameId(params.id),
    ...verdict(body),
    ...(previewHash !== undefined && { previewHash }),
  };
  if (type === "settleGame") tryCommand(scene, type, fields);
  else tryCommand(scene, type, { ...fields, reason: "A trial", ...(voided === true && { voided }) });
}

async function verdictDraft(
  scene: Scene,
  type: "settleGame" | "resettleGame",
  request: AskedVerdict,
): Promise<Draft> {
  const id = gameId(request.params.id);
  const draft = {
    title: type === "settleGame" ? "Settle a market" : "Correct a result",
    subject: marketName(scene, id),
  };
  const preview = await orRefusal(() =>
    previewResult(scene.services, scene.call, type, request, onlyTheHash),
  );
  if (typeof preview === "string") return { ...draft, previewHashes: [null] };
  const game = scene.book.game(id)!;
  const before = game.status === "voided" ? "Void" : game.grades && gradesText(game, game.grades);
  return {
    ...draft,
    values: [["Result", gradesText(game, preview.grades ?? []), before]],
    gains: await gainsOf(scene, { type: "verdict", gameId: id, verdict: verdict(request.body) }),
    notes: [type === "settleGame" && houseNote(scene.money, preview.bookResult)],
    previewHashes: [preview.previewHash],
  };
}
