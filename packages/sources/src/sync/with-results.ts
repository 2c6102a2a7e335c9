// One file, one preview: its matches, and the results that it has for the book's matches.
import { type Preview, type PreviewRow, type Report, worstFirst } from "./preview.ts";

/**
 * @param matches what `previewImport` makes of the file
 * @param readResults runs `previewResults` on the same file
 * @returns undefined if the file has no news of a result
 */
export async function withResults(
  matches: Preview,
  readResults: () => Promise<Preview>,
): Promise<Preview | undefined> {
  const results = await readResults();
  if (newsIn(results, matches).length === 0) return undefined;
  const changed = new Set(matches.rows.filter(({ result }) => result === "changed").map(({ ref }) => ref));
  return {
    ...together(matches, results),
    async apply(options) {
      const imported = await matches.apply(options);
      // A change of a match outdates the preview of its result. A new one counts only if it shows the same.
      const again = results.rows.some((row) => isTaken(row) && changed.has(row.ref))
        ? await readResults()
        : results;
      const due = takenIn(again) === takenIn(results) ? again : results;
      return together(imported, await due.apply(options));
    },
  };
}

function together(matches: Report, results: Report): Report {
  const news = newsIn(results, matches);
  const places = new Set(news.map(({ place }) => place));
  const others = matches.rows.filter(
    ({ place, result, canOverrule }) =>
      !places.has(place) || canOverrule === true || (result !== "same" && result !== "skipped"),
  );
  return {
    notes: matches.notes,
    rows: worstFirst([...others, ...news]),
    summary: `${matches.summary}. ${results.summary}`,
    items: [...matches.items, ...results.items],
  };
}

/** A row that the import refuses, or whose match the book does not have, needs no second refusal. */
function newsIn(results: Report, matches: Report): PreviewRow[] {
  const refused = new Set(
    matches.rows.filter(({ result }) => result === "refused").map(({ place }) => place),
  );
  return results.rows.filter(
    (row) =>
      isTaken(row) ||
      row.canOverrule === true ||
      (row.result === "refused" && !refused.has(row.place) && row.remarks[0]?.code !== "fixture_not_found"),
  );
}

function isTaken({ result }: PreviewRow): boolean {
  return result === "settled" || result === "corrected";
}

function takenIn({ rows }: Report): string {
  const taken = rows.filter(isTaken).map(({ ref, result, detail }) => `${ref} ${result} ${detail}`);
  return taken.sort().join("\n");
}
