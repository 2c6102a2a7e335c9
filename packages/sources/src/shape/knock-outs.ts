// The matches of a competition after which a side is out.
import { areWhole, type Groups } from "./groups.ts";
import { namedStageOf, roundKeyOf } from "./labels.ts";
import { type Meeting, pairsOf, sidesOf } from "./meeting.ts";
import { slotPatternOf } from "./slots.ts";

const NATIONAL_CUP = /pokal|\bfa cup|copa del rey|coppa italia|coupe de france|beker|taça de portugal/i;
/** Such rounds may be a league, or ties. */
const EXTRA_ROUND = /play-?off|qualif|prelim|relegation/i;

/** Earliest first. */
export function knockOutsOf(meetings: readonly Meeting[], groups: Groups): Set<Meeting> {
  const grouped = new Set([...groups.values()].flat());
  const groupsEnd = areWhole([...groups.values()])
    ? meetings.findLast((one) => grouped.has(one))?.at
    : undefined;
  const isCup = groups.size === 0 && (isCupPlan(meetings) || isCupSoFar(meetings));
  const legs = legsOf(meetings.filter((one) => !grouped.has(one) && one.match.stageName !== "league"));
  const likely = meetings.filter((meeting) => {
    if (legs.has(meeting)) return true;
    const named = namedStageOf(meeting.match);
    if (grouped.has(meeting) || named === "league") return false;
    return named === "knockOut" || isCup || meeting.at > (groupsEnd ?? Infinity);
  });
  // Even with a match for third place, a knock-out stage has no more pairs than sides. A league has.
  const rounds = [...Map.groupBy(likely, ({ match }) => match.round ?? match.stageName).values()];
  const found = new Set(rounds.filter((round) => pairsOf(round) <= sidesOf(round).size).flat());
  return new Set(likely.filter((meeting) => found.has(meeting)));
}

/** The extra rounds in which each side meets one other twice. Their numbers may count the rounds, or the legs. */
function legsOf(meetings: readonly Meeting[]): Set<Meeting> {
  const extra = meetings.filter(({ match }) => EXTRA_ROUND.test(match.round ?? ""));
  const rounds = [
    ...Map.groupBy(extra, ({ match }) => match.round).values(),
    ...Map.groupBy(extra, ({ match }) => roundKeyOf(match.round)).values(),
  ];
  return new Set(
    rounds.filter((all) => all.length === sidesOf(all).size && all.length === 2 * pairsOf(all)).flat(),
  );
}

/** A national cup is drawn round by round, and never has as many ties as teams. */
function isCupSoFar(meetings: readonly Meeting[]): boolean {
  const isRound = ({ match: { competition = "", round } }: Meeting): boolean =>
    round !== undefined && NATIONAL_CUP.test(competition);
  return meetings.every(isRound) && pairsOf(meetings) < sidesOf(meetings).size;
}

/** A whole cup has one tie less than it has teams, and perhaps a match for third place. Its rounds need no names. */
function isCupPlan(meetings: readonly Meeting[]): boolean {
  const last = meetings.at(-1);
  const opening = meetings.slice(0, Math.floor((meetings.length + 1) / 2));
  // In one club's calendar, each match brings one new side too.
  if (last === undefined || meetings.length < 3 || sidesOf(meetings.slice(0, 2)).size < 4) return false;
  const patterns = new Set(opening.flatMap(({ match }) => match.participants.map(slotPatternOf)));
  const isTeam = (name: string): boolean =>
    slotPatternOf(name) === undefined || patterns.has(slotPatternOf(name));
  const teams = new Set(meetings.flatMap(({ match }) => match.participants.filter(isTeam)));
  const hasFinal = namedStageOf(last.match) === "knockOut" || !last.match.participants.some(isTeam);
  return hasFinal && [0, 1].includes(teams.size - pairsOf(meetings));
}
