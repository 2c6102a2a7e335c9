// The commands that people type every day.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DAY_MS } from "../years/desk.ts";
import type { BuiltBook } from "./books.ts";
import type { Session } from "./routes.ts";
import { usernameOf } from "./served-book.ts";

const USER = usernameOf(0);

/** A word in capitals stands for a value that differs between books. */
const COMMANDS = {
  sportsbook: [
    "--version",
    "--help",
    "status",
    "check",
    "logs",
    "game list",
    "game show GAME",
    "game bets GAME",
    "fixtures",
    "markets match-300",
    "teams",
    "competitions",
    "feeds",
    "import matches.csv --zone UTC --sport football --yes",
    `customer find ${USER}`,
    `customer show ${USER}`,
    `customer bets ${USER}`,
    `customer statement ${USER}`,
    "bet show 1",
    "multiple list",
    "payment list",
    "results",
    "report --from DAY --to DAY",
    "risk",
    "rules show",
    "backup FILE",
  ],
  club: ["table", "points"],
};

/** @param only the commands contain one of these texts */
export async function runCommands(
  session: Session,
  { kind, coming }: BuiltBook,
  pass: number,
  only?: readonly string[],
): Promise<void> {
  const { served, samples, admin } = session;
  const day = (ahead: number): string => new Date(Date.now() + ahead * DAY_MS).toISOString().slice(0, 10);
  const values: Readonly<Record<string, string | number | undefined>> = {
    GAME: coming[0]?.gameIds[0],
    DAY: day(-2),
    FILE: `book-${pass}.backup`,
  };
  const rows = Array.from(
    { length: 10 },
    (_, at) => `${day(5)},15:00,Shield,North ${pass}-${at},South ${pass}-${at},2,3.4,3.6`,
  );
  await writeFile(
    join(served.folder, "matches.csv"),
    ["date,time,competition,home,away,odds_home,odds_draw,odds_away", ...rows].join("\n"),
  );
  for (const command of kind === "club" ? COMMANDS.club : COMMANDS.sportsbook) {
    if (only?.some((text) => command.includes(text)) === false) continue;
    const words = command.split(" ").map((word) => String(values[word] ?? word));
    samples.add(`quorumbook ${command}`, "warm", await served.command(words, admin.token!));
  }
}
