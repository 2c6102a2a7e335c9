// Results, their corrections, and real starts.
import { gameId } from "@quorumbook/betting-core";
import { type Holds, type MatchResult, SINCE } from "@quorumbook/betting-core/internal";
import { wireTime } from "../../../contract/wire-time.ts";
import { heldAsSums } from "../../../version-9/held-sums.ts";
import { wireFacts } from "../../fixtures/fixture-command.ts";
import { previewFacts } from "../../fixtures/preview-facts.ts";
import { previewResult } from "../../games/preview-result.ts";
import type { VerdictRequest } from "../../games/schemas.ts";
import { verdict } from "../../games/verdict.ts";
import { previewStart, startOf } from "../../starts/preview-start.ts";
import type { Consequences, Draft, Scene, Value } from "./consequence.ts";
import { heldByDecision } from "./held-money.ts";
import { counted, gainsOf, marketName, matchName, orRefusal, wouldRefuse } from "./lookups.ts";
import { gradesText, matchResultText } from "./result-text.ts";

interface AskedResult {
  readonly fixtureId: number;
  readonly facts: Parameters<typeof wireFacts>[0];
  readonly reason?: string | undefined;
}
interface AskedVerdict {
  readonly params: { readonly id: number };
  readonly body: VerdictRequest;
}

const ownGame = ({ params }: Pick<AskedVerdict, "params">) => ({ games: [params.id] });

export const OF_RESULTS = {
  "POST /api/fixtures/:id/facts": {
    stops: ({ params, body }) => ({ results: resultsOf([{ ...body, fixtureId: params.id }]) }),
    holds: ({ params, body }, scene) => heldByFacts(scene, [{ ...body, fixtureId: params.id }]),
    summary: ({ params, body }, scene) => factsDraft(scene, [{ ...body, fixtureId: params.id }]),
  },
  "POST /api/facts": {
    stops: ({ body }) => ({ results: resultsOf(body.results) }),
    holds: ({ body }, scene) => heldByFacts(scene, body.results, body.reason),
    summary: ({ body }, scene) => factsDraft(scene, body.results),
  },
  "POST /api/games/:id/settle": {
    stops: ownGame,
    holds: null,
    summary: (request, scene) => verdictDraft(scene, "settleGame", request),
  },
  "POST /api/games/:id/resettle": {
    stops: null,
    async holds(request, scene) {
      const id = gameId(request.params.id);
      const { grades = [] } = await previewResult(
        scene.services,
        scene.call,
        "resettleGame",
        request,
        skipMultiples,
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
  "POST /api/games/:id/void": {
    stops: ownGame,
    holds: null,
    async summary({ params: { id } }, scene) {
      const draft = { title: "Void a market", subject: marketName(scene, id) };
      if (scene.book.game(gameId(id))?.status === "settled")
        return { ...draft, warnings: [wouldRefuse("The market is settled. Correct its result instead.")] };
      const gains = await gainsOf(scene, { type: "verdict", gameId: id });
      return { ...draft, gains, notes: ["All stakes that still stand are returned."] };
    },
  },
  // Nobody knows the winner before the approval, so a bet that comes meanwhile is a fair one.
  "POST /api/games/:id/draw": {
    stops: null,
    holds: null,
    summary: ({ params: { id } }, scene) => ({
      title: "Draw a winner",
      subject: marketName(scene, id),
      values: [["Staked", scene.money(scene.book.game(gameId(id))?.totalStaked ?? 0)]],
      notes: ["The market closes, and chance decides whose bets are paid."],
    }),
  },
  "POST /api/fixtures/:id/start": {
    stops: ({ params, body }) => ({
      starts: [{ fixtureId: params.id, startsAt: wireTime(body.startsAt, "/startsAt") }],
    }),
    holds: ({ params, body }, scene) =>
      heldByDecision(scene, { type: "start", start: startOf(params.id, body) }),
    async summary({ params: { id }, body }, scene) {
      const [start, listed] = [startOf(id, body), scene.book.fixture(id)?.startsAt];
      const preview = await orRefusal(() => previewStart(scene.services, scene.call, start));
      const draft: Draft = {
        title: "Record the real start",
        subject: matchName(scene, id),
        values: [["Start", scene.time(start.startsAt), listed && scene.time(listed)]],
      };
      if (typeof preview === "string")
        return { ...draft, warnings: [wouldRefuse(preview)], previewHashes: [null] };
      const { voided, restored, picks, isDone, previewHash } = preview;
      return {
        ...draft,
        gains: await gainsOf(scene, { type: "start", start }),
        notes: [
          `Bets and cash-outs that become void: ${voided}. Those that stand again: ${restored}.`,
          picks !== undefined && `It may change the picks of ${counted(picks, "member")}.`,
        ],
        warnings: [!isDone && "These figures cover only the first 1000 bets, and more follow."],
        previewHashes: [previewHash],
      };
    },
  },
} satisfies Partial<Consequences>;

function resultsOf(asked: readonly AskedResult[]): MatchResult[] {
  return asked.map(({ fixtureId, facts }) => ({ fixtureId, facts: wireFacts(facts) }));
}

/** A first result takes nothing back. But with a reason, it would correct another result that is recorded meanwhile. */
function heldByFacts(scene: Scene, asked: readonly AskedResult[], reasonOfAll?: string): Promise<Holds> {
  const corrections = asked.filter(
    ({ fixtureId, reason = reasonOfAll }) => reason ?? scene.book.fixture(fixtureId)?.facts,
  );
  return heldByDecision(scene, { type: "results", results: resultsOf(corrections) });
}

async function factsDraft(scene: Scene, asked: readonly AskedResult[]): Promise<Draft> {
  const { services, call, book, money } = scene;
  const results = resultsOf(asked);
  const previews = [];
  for (const { fixtureId, facts } of asked)
    previews.push(await orRefusal(() => previewFacts(services, call, fixtureId, facts, skipMultiples)));
  const taken = previews.filter((preview) => typeof preview !== "string");
  const changes = taken.flatMap(({ markets }) => markets.map(({ change }) => change));
  const count = (change: string): number => changes.filter((each) => each === change).length;
  const isCorrection = count("resettled") > 0;
  const values = results.map(({ fixtureId, facts }): Value => {
    const match = book.fixture(fixtureId);
    const before = match?.facts ? matchResultText(match.facts, match.participants) : undefined;
    const name = results.length === 1 ? "Result" : matchName(scene, fixtureId);
    return [name, matchResultText(facts, match?.participants), before];
  });
  const verb = isCorrection ? "Correct" : "Record";
  return {
    title: results.length === 1 ? `${verb} a result` : `${verb} ${results.length} results`,
    subject: results.length === 1 ? matchName(scene, results[0]!.fixtureId) : undefined,
    values,
    gains: await gainsOf(scene, { type: "results", results }),
    notes: [
      count("settled") > 0 && `It settles ${counted(count("settled"), "market")}.`,
      isCorrection && `This is a correction: it settles ${counted(count("resettled"), "market")} again.`,
      count("open") > 0 && `It leaves ${counted(count("open"), "market")} undecided.`,
      count("settled") > 0 &&
        houseNote(
          money,
          taken.reduce((sum, { bookResult }) => sum + bookResult, 0),
        ),
    ],
    warnings: previews.map(
      (preview, place) =>
        typeof preview === "string" && wouldRefuse(preview, matchName(scene, results[place]!.fixtureId)),
    ),
    previewHashes: previews.map((preview) => (typeof preview === "string" ? null : preview.previewHash)),
  };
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
    previewResult(scene.services, scene.call, type, request, skipMultiples),
  );
  if (typeof preview === "string")
    return { ...draft, warnings: [wouldRefuse(preview)], previewHashes: [null] };
  const game = scene.book.game(id)!;
  const before = game.status === "voided" ? "Void" : game.grades && gradesText(game, game.grades);
  return {
    ...draft,
    values: [["Result", gradesText(game, preview.grades ?? []), before]],
    gains: await gainsOf(scene, { type: "verdict", gameId: id, verdict: verdict(request.body) }),
    notes: [type === "settleGame" && houseNote(scene.money, preview.bookResult)],
    warnings: [
      (game.status === "open" || game.status === "suspended") &&
        "The market must be closed before it can be settled.",
    ],
    previewHashes: [preview.previewHash],
  };
}

function houseNote(money: Scene["money"], result: number): string {
  return `With the stakes, the house ${result < 0 ? "loses" : "wins"} ${money(Math.abs(result))} on the single bets.`;
}

/** The gains count the multiples, and a preview has its hash before it does. */
function skipMultiples(): boolean {
  return true;
}
