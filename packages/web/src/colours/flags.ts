// The flags of national teams. They are emoji, and the browser knows the countries' names, so nothing is shipped for them.
import type { Fixture } from "@quorumbook/client";

/** A club may be called like a country, as Monaco is. A tournament may have a team that is none, as Tahiti. */
const COUNTRIES_SHARE_MIN = 0.8;
const LANGUAGES = ["en", "de", "es", "it"];
/** What sport calls a country, where the browser has another name. */
const OTHER_NAMES: Readonly<Record<string, string>> = {
  BA: "Bosnia|Bosnia-Herzegovina",
  CD: "DR Congo|Congo DR",
  CG: "Congo",
  CI: "Ivory Coast|Elfenbeinküste",
  CN: "China PR",
  CV: "Cape Verde|Cabo Verde|Cape Verde Islands",
  CZ: "Czech Republic",
  HK: "Hong Kong",
  IE: "Republic of Ireland",
  IR: "IR Iran",
  KP: "Korea DPR",
  KR: "Korea Republic",
  PS: "Palestine",
  TR: "Turkey|Türkiye",
  US: "USA",
  gbeng: "England|Inglaterra|Inghilterra",
  gbsct: "Scotland|Schottland|Escocia|Scozia",
  gbwls: "Wales|Gales|Galles",
  "": "Northern Ireland|Nordirland",
};
/** The browser names these former states like today's, but they have no flags. */
const FORMER = /^(?:AN|BU|CS|DD|DY|FX|HV|NH|RH|SU|TP|UK|VD|YD|YU|ZR)$/;

let codes: ReadonlyMap<string, string> | undefined;
const codesOfTeams = new Map<string, string | undefined>();

/** The flags by the names of the teams, in those competitions in which nearly all teams are countries. */
export function flagsOf(fixtures: readonly Fixture[], canDraw = isDrawn): Map<string, string> {
  const competitions = new Map<number | string, Set<string>>();
  for (const { competitionId, competition, participants, teams = [] } of fixtures) {
    const names = competitions.get(competitionId ?? competition) ?? new Set();
    for (const name of [...participants, ...teams.map((team) => team.name)]) names.add(name);
    competitions.set(competitionId ?? competition, names);
  }
  const flags = new Map<string, string>();
  for (const names of competitions.values()) {
    const countries = [...names].filter((name) => codeOf(name) !== undefined);
    if (countries.length < COUNTRIES_SHARE_MIN * names.size) continue;
    for (const name of countries) {
      const flag = emojiOf(codeOf(name) ?? "");
      if (flag !== "" && canDraw(flag)) flags.set(name, flag);
    }
  }
  return flags;
}

function codeOf(team: string): string | undefined {
  codes ??= codesByName();
  if (!codesOfTeams.has(team)) codesOfTeams.set(team, codes.get(keyOf(team)));
  return codesOfTeams.get(team);
}

function codesByName(): Map<string, string> {
  const found = new Map<string, string>();
  const letters = Array.from({ length: 26 }, (_, at) => String.fromCodePoint(65 + at));
  const all = letters
    .flatMap((first) => letters.map((second) => first + second))
    .filter((code) => !FORMER.test(code));
  for (const language of LANGUAGES) {
    const names = new Intl.DisplayNames([language], { type: "region", fallback: "none" });
    for (const code of all) found.set(keyOf(names.of(code) ?? ""), code);
  }
  found.delete("");
  for (const [code, names] of Object.entries(OTHER_NAMES))
    for (const name of names.split("|")) found.set(keyOf(name), code);
  return found;
}

function keyOf(name: string): string {
  return name
    .normalize("NFD")
    .toLowerCase()
    .replace(/ (?:women|w|u\d\d)$/, "")
    .replaceAll(/\band\b|\P{L}/gu, "");
}

/** A state's flag is its two letters as regional indicators. That of a part of a state is a black flag with tags. */
function emojiOf(code: string): string {
  const shifted = (by: number) => Array.from(code, (letter) => (letter.codePointAt(0) ?? 0) + by);
  return code.length > 2
    ? String.fromCodePoint(0x1f3f4, ...shifted(0xe0000), 0xe007f)
    : String.fromCodePoint(...shifted(0x1f1a5));
}

const drawn = new Map<string, boolean>();

/** Windows draws two letters or a black flag instead, and every real flag has a colour. */
function isDrawn(flag: string): boolean {
  const answer = drawn.get(flag) ?? hasColour(flag);
  drawn.set(flag, answer);
  return answer;
}

function hasColour(text: string): boolean {
  const size = 16;
  const context = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  if (context === null) return false;
  context.font = `${size}px sans-serif`;
  context.fillText(text, 0, size - 2);
  const { data } = context.getImageData(0, 0, 2 * size, size);
  const channel = (at: number): number => data[at] ?? 0;
  for (let at = 0; at < data.length; at += 4) {
    const colour = [channel(at), channel(at + 1), channel(at + 2)];
    if (channel(at + 3) > 200 && Math.max(...colour) - Math.min(...colour) > 80) return true;
  }
  return false;
}
