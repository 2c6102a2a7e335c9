// What the results of a file do to multiples. A multiple can have legs in several rows, so no row can say it.
import type { Commands, Facts } from "@quorumbook/client";
import { ask } from "./book.ts";

/** So many results fit into a request. */
export const RESULTS_AT_ONCE = 400;

/** Continues the summary of a preview. It is empty if the results reach no multiple. */
export async function multiplesWords(
  commands: Commands,
  previewed: readonly { readonly fixture: { readonly id: number }; readonly facts: Facts }[],
  decimals: number,
): Promise<string> {
  if (previewed.length === 0) return "";
  const results = previewed
    .slice(0, RESULTS_AT_ONCE)
    .map(({ fixture, facts }) => ({ fixtureId: fixture.id, facts }));
  const { multiples, multiplesUncounted } = await ask(() =>
    commands.call("POST /api/facts/preview", { query: { multiples: "optional" }, body: { results } }),
  );
  if (multiplesUncounted) return " Multiples: too many to count beforehand.";
  if (multiples === undefined) return "";
  const money = (amount: number): string => (amount / 10 ** decimals).toFixed(decimals);
  const scope = previewed.length > RESULTS_AT_ONCE ? ` of the first ${RESULTS_AT_ONCE} results` : "";
  const back = multiples.takenBack > 0 ? `, taken back ${money(multiples.takenBack)}` : "";
  return ` Multiples${scope}: ${multiples.changed} decided, paid ${money(multiples.paid)}${back}.`;
}
