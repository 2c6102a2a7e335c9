import { InputError } from "@quorumbook/server-kit/text";

const READS =
  "Quorumbook reads sheets (CSV or .xlsx) with the columns home, away and date, or with ref and score; " +
  "tables of football-data.co.uk and fixturedownload.com; the JSON of openfootball; iCalendar; " +
  "and saved answers of The Odds API, football-data.org, OpenLigaDB, API-Football and ESPN";

/** The refusal of a file that no reader knows. It says what the file is, and what can be read. */
export function unknownFile(what: string): InputError {
  return new InputError(`this is ${what}. ${READS}`);
}
