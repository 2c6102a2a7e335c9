// Results of matches and markets in words.
import type { GameView } from "@quorumbook/betting-core";
import type { MatchResult } from "@quorumbook/betting-core/internal";

const STATES = { final: "", halfTime: "Half-time", abandoned: "Abandoned", postponed: "Postponed" } as const;
const GRADES: Readonly<Record<string, string>> = { halfWon: "half won", halfLost: "half lost" };

/** Such as `2–1, 1–0 at half-time`. */
export function matchResultText(facts: MatchResult["facts"], participants: readonly string[] = []): string {
  const { state, score, halfTime, scoreAfterOvertime, sets, winner, order, shortened, confirmed } = facts;
  const nameOf = (number: number): string => participants[number - 1] ?? `No. ${number}`;
  return [
    [STATES[state], (state === "halfTime" ? halfTime : score)?.join("–")].filter(Boolean).join(" "),
    state !== "halfTime" && halfTime && `${halfTime.join("–")} at half-time`,
    scoreAfterOvertime && `${scoreAfterOvertime.join("–")} after extra time`,
    sets && `${sets.join("–")} in sets`,
    winner !== undefined && `${nameOf(winner)} wins`,
    order?.map((tied, place) => `${place + 1}. ${tied.map(nameOf).join(" = ")}`).join(", "),
    shortened && "shortened",
    confirmed && "confirmed although the sport does not allow this score",
  ]
    .filter(Boolean)
    .join(", ");
}

/** Such as `North won`. */
export function gradesText({ outcomes }: GameView, grades: readonly string[]): string {
  if (grades.every((grade) => grade === "void")) return "Void, with all stakes returned";
  return outcomes
    .flatMap(({ label }, position) => {
      const grade = grades[position] ?? "lost";
      if (grade === "lost") return [];
      return `${label} ${grade.includes("/") ? `won in a dead heat (${grade})` : (GRADES[grade] ?? grade)}`;
    })
    .join(", ");
}
