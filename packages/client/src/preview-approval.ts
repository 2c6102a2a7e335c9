// What the results in another admin's request would pay, so that the second admin does not approve them unseen.
import type { Approval } from "./approval.ts";
import type { Commands } from "./commands.ts";
import type { Answer } from "./http-client.ts";
import type { PreviewOptions } from "./post-preview.ts";
import type { RouteRequest, SettlePreview } from "./types.ts";

/** The sums over all results of a request. */
export interface ApprovalPreview {
  readonly paid: number;
  readonly bookResult: number;
  /** What all of them do to multiples, besides these sums of singles. It is absent if they reach none. */
  readonly multiples?: NonNullable<SettlePreview["multiples"]>;
  /** They reach more multiples than the node could count in time. */
  readonly multiplesUncounted?: true;
  /** Whether the approval is bound to these very previews. Otherwise the book has changed since it was asked for. */
  readonly isBinding: boolean;
  /** The hash of each result's preview, or null for one that the book refuses. */
  readonly previewHashes: readonly (string | null)[];
}

interface Result {
  /** The path of the route that records it. */
  readonly path: string;
  readonly body: Approval["body"];
}

const RESULT_PATH = /^\/api\/(games\/\d+\/(re)?settle|fixtures\/\d+\/facts)$/;
const NOT_PREVIEWED = new Set(["fixtureId", "previewHash", "reason", "publicReason", "listed"]);

/** Previews the results in an approval. A result that the book refuses counts as 0. The value is null if it has none. */
export async function previewApproval(
  commands: Commands,
  approval: Approval,
  options: PreviewOptions = {},
): Promise<Answer<ApprovalPreview | null>> {
  const results = resultsOf(approval);
  const sums = { paid: 0, bookResult: 0, isBinding: true, previewHashes: [] as (string | null)[] };
  let index = 0;
  let multiples: SettlePreview["multiples"];
  let multiplesUncounted: true | undefined;
  for (const [place, result] of results.entries()) {
    const answer = await preview(commands, result, options);
    if (answer.ok) {
      sums.paid += answer.value.paid;
      sums.bookResult += answer.value.bookResult;
      multiples ??= answer.value.multiples;
      multiplesUncounted ??= answer.value.multiplesUncounted;
      index = answer.index;
    } else if (![400, 404, 409, 422].includes(answer.problem.status)) return answer;
    sums.previewHashes.push(answer.ok ? answer.value.previewHash : null);
    const bound = approval.previewHashes?.[place] ?? result.body["previewHash"];
    sums.isBinding &&= answer.ok && answer.value.previewHash === bound;
  }
  if (multiples !== undefined && results.length > 1) {
    // A double on two of the matches is in neither preview's sum.
    const body = approval.body as RouteRequest<"POST /api/facts/preview">["body"];
    const together = await commands.call("POST /api/facts/preview", { query: options, body });
    if (!together.ok) return together;
    ({ multiples, multiplesUncounted } = together.value);
  }
  return {
    ok: true,
    value:
      results.length === 0
        ? null
        : { ...sums, ...(multiples && { multiples }), ...(multiplesUncounted && { multiplesUncounted }) },
    index,
  };
}

function resultsOf({ path: asked, body }: Approval): readonly Result[] {
  const path = asked.replace(/\?.*/, "");
  if (path !== "/api/facts") return RESULT_PATH.test(path) ? [{ path, body }] : [];
  const results = (Array.isArray(body["results"]) ? body["results"] : []) as Approval["body"][];
  return results.map((each) => ({ path: `/api/fixtures/${Number(each["fixtureId"])}/facts`, body: each }));
}

function preview(commands: Commands, { path, body: asked }: Result, query: PreviewOptions) {
  const [, , kind, id, action] = path.split("/");
  const body = Object.fromEntries(Object.entries(asked).filter(([name]) => !NOT_PREVIEWED.has(name)));
  // The three routes of previews answer the same sums.
  const route = `POST /api/${kind}/:id/${action}/preview` as "POST /api/games/:id/settle/preview";
  return commands.call(route, { params: { id: Number(id) }, query, body });
}
