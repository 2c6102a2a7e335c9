// What the names of rounds, stages and groups say.
import type { Match } from "../match.ts";
import { isKnockOutRound } from "../text/knock-outs.ts";

const GROUP = /\b(?:group|gruppe|grupo|groupe|gruppo|girone|groep|pool|poule)[ _]([a-z]\d?|\d\d?)\b/i;
/** Some leagues call their last rounds play-offs, and number them. */
const LEAGUE =
  /match ?day|spieltag|jornada|journée|giornata|group|grup|vorrunde|^league$|(league|liga).?(stage|phase)|regular|final (round|day)|play-?offs?\W+\d+$/i;
const KNOCK_OUT =
  /^(series|cup|division(al)?|conference|eliminator)$|super ?bowl|octavos|cuartos|ottavi|quarti|oitavas|quartas|huitième|(third|3rd).place|platz 3|tercer puesto|wild.?card|k\.?-?o\.?-(runde|phase)/i;
const FINAL = /(^|[,:] )(grand? )?(finale?|endspiel)$/i;
const LEGS = [
  /\b((1st|first) leg|leg 1|hinspiele?|ida|andata|aller)\b/i,
  /\b((2nd|second) leg|leg 2|rückspiele?|vuelta|ritorno|retour)\b/i,
];

/** The stage's name counts before the round's. Some sheets have the knock-out rounds in their column of groups. */
export function namedStageOf({ stageName, round, group }: Match): "league" | "knockOut" | undefined {
  return [stageName, round, group].map(stageIn).find(Boolean);
}

export function stageIn(label = ""): "league" | "knockOut" | undefined {
  if (LEAGUE.test(label)) return "league";
  return isKnockOutRound(label) || KNOCK_OUT.test(label) ? "knockOut" : undefined;
}

/** `Group A` is `A`, so that the page can say it in each language. */
export function namedGroupOf(match: Match): string | undefined {
  const { group = "", stageName = "", round = "" } = match;
  if (namedStageOf(match) === "knockOut") return undefined;
  if (!/[\p{L}\p{N}]/u.test(group)) return GROUP.exec(`${stageName} | ${round}`)?.[1];
  const [whole, name] = GROUP.exec(group) ?? [];
  return whole === group ? name : group;
}

export function isGroupStage({ stageName, round }: Match): boolean {
  return /group|grup|vorrunde/i.test(`${stageName} ${round}`);
}

export function isFinal({ round, stageName, group }: Match): boolean {
  return FINAL.test(round ?? stageName ?? group ?? "");
}

export function namedLegOf({ round = "", stageName = "" }: Match): number | undefined {
  return LEGS.findIndex((leg) => leg.test(`${stageName} | ${round}`)) + 1 || undefined;
}

/** The same for both legs of a round, and for the games of a series. */
export function roundKeyOf(round = ""): string {
  const bare = LEGS.reduce((rest, leg) => rest.replace(leg, ""), round);
  return bare.replaceAll(/replay|game|\P{L}/giu, "").toLowerCase();
}
