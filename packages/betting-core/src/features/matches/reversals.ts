// Records the goals and red cards that were taken back. Nothing is voided here, because a feed may only flicker.

import { present } from "../../kernel/base/present.ts";
import type { LiveScore, ReportedGoal } from "../../markets/live-score.ts";
import type { FixtureRecord, Reversal } from "../fixtures/fixtures-table.ts";

/** Unless the source times the goal, one that is reported so soon after a reversal is the same goal. */
const RETURN_MS = 5 * 60_000;
/** These bound a match's record against a feed that never settles. The oldest go first. */
const [REVERSALS_MAX, FLIPS_MAX] = [32, 32];

/** The fixture's reversals after a report, or after its live score is withdrawn. */
export function reversalsAfter(
  { live, goals = [], cards = [], reversals = [] }: FixtureRecord,
  next: LiveScore | undefined,
  at: number,
): Reversal[] | undefined {
  const all = [...reversals];
  const redCards = next && (next.redCards ?? live?.redCards);
  const kinds = [
    { redCard: undefined, listed: goals, was: live?.score, is: next?.score, times: next?.goalTimes },
    { redCard: true, listed: cards, was: live?.redCards, is: redCards, times: undefined },
  ] as const;
  for (const { redCard, listed, was, is, times = [] } of kinds)
    for (const side of [1, 2]) {
      const [before, after] = [was?.[side - 1] ?? 0, is?.[side - 1] ?? 0];
      const ofSide = (list: readonly ReportedGoal[]) => list.filter((each) => each.side === side);
      const latest = (number: number): number =>
        all.findLastIndex((each) => each.side === side && each.redCard === redCard && each.number === number);

      for (let number = before + 1; number <= after; number++) {
        const place = latest(number);
        if (place >= 0 && isReturn(all[place]!, ofSide(times).at(number - after - 1), at))
          all[place] = flipped(all[place]!, at);
      }
      for (let number = before; number > after; number--) {
        const { reportedAt, minute } = ofSide(listed).at(number - before - 1) ?? {};
        if (reportedAt === undefined) break;
        const place = latest(number);
        if (place >= 0 && all[place]!.flips.length % 2 === 1) all[place] = flipped(all[place]!, at);
        else
          all.push({
            side,
            ...present("redCard", redCard),
            number,
            ...present("minute", minute),
            flips: [reportedAt, at],
          });
      }
    }
  return all.length === 0 ? undefined : all.slice(-REVERSALS_MAX);
}

function isReturn({ flips, minute }: Reversal, time: ReportedGoal | undefined, at: number): boolean {
  const takenBackAt = flips.at(-1)!;
  if (time?.fellAt !== undefined) return time.fellAt < takenBackAt;
  // Sources round minutes differently.
  if (time?.minute !== undefined && minute !== undefined) return time.minute <= minute + 1;
  return at <= takenBackAt + RETURN_MS;
}

function flipped(reversal: Reversal, at: number): Reversal {
  const { flips } = reversal;
  return { ...reversal, flips: [...flips.slice(flips.length < FLIPS_MAX ? 0 : 2), at] };
}
