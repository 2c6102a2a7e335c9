// What `init` says of each source, and its trial against a stand-in.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { competitionsAt } from "@quorumbook/sources";
import { localService } from "../../../../test/integration/sources/local-service.ts";
import { initCommand } from "../../src/init/init-command.ts";

const DAY = 86_400_000;

/** Runs `init` for a club. Both services that it can reach are one stand-in, which takes only the key "right". */
async function init(words: string[], typed?: string) {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-init-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  let requests = 0;
  const dayOf = (days: number) => new Date(Date.now() + days * DAY).toISOString();
  using service = await localService(({ pathname }, headers) => {
    requests += 1;
    const rowOn = (days: number) => ({
      date: dayOf(days).slice(0, 10),
      team1: "Quay",
      team2: `Ridge ${days}`,
    });
    if (pathname.endsWith("en.1.json")) return { body: { matches: [rowOn(-30), rowOn(-20), rowOn(3)] } };
    if (headers["x-auth-token"] === "right")
      return {
        body: {
          matches: [
            {
              id: 7,
              utcDate: dayOf(3),
              status: "TIMED",
              homeTeam: { name: "Quay" },
              awayTeam: { name: "Ridge" },
            },
          ],
        },
      };
    return { status: 400, body: { message: `The token ${String(headers["x-auth-token"])} is invalid.` } };
  });
  const env = {
    QUORUMBOOK_FOOTBALL_DATA_URL: service.url,
    QUORUMBOOK_OPENFOOTBALL_URL: service.url,
    QUORUMBOOK_DATA: folder,
  };
  // The first question is the club's game, and Enter takes the default.
  const input = Object.assign(Readable.from([typed ? `\n${typed}` : ""]), { isTTY: typed !== undefined });
  const [output, file] = [new PassThrough(), join(folder, "quorumbook.env")];
  const given = ["--name", "A", "--kind", "club", "--currency", "EUR", "--domain", "none", ...words];
  const end = await initCommand(given, env, { input, output }, file).catch((error: Error) => error.message);
  return {
    end,
    requests,
    said: String(output.read(output.readableLength)),
    written: readFileSync(file, "utf8"),
  };
}

test("init lists the competitions of the page, asks for the key, and lets a person choose again after a failed trial", async () => {
  const { said, written } = await init(
    [],
    "football-dta:PL\nfootball-data:PL\nwrong\n\n\nfootball-data:PL\nright\ny\n",
  );
  for (const { name, results } of competitionsAt(Date.now()))
    expect(said).toMatch(new RegExp(`${name} .+ ${results}`));
  expect(said).toContain('"football-dta" is not a feed');
  expect(said).toContain("does not work. football-data.org: it answers 400: The token … is invalid.");
  expect(said).toContain("works. football-data.org lists 1 match, 1 of them in the next 14 days.");
  expect(written).toContain("QUORUMBOOK_FEEDS=football-data:PL\nQUORUMBOOK_FOOTBALL_DATA_KEY=right\n");
});

test("init asks no source unless it is told to, and its trial says when a source is behind", async () => {
  expect(await init(["--yes"])).toMatchObject({ requests: 0, said: expect.stringContaining("months late") });
  expect(await init([], "openfootball:en.1\nno\n")).toMatchObject({ requests: 0, end: 0 });
  const { said, end } = await init(["--yes", "--try"]);
  expect([said, end]).toEqual([
    expect.stringMatching(/no confirmed start for 1\. It is behind: it has no result for 2/),
    0,
  ]);
  expect(await init(["--feeds", "football-data", "--try"])).toMatchObject({
    requests: 0,
    said: expect.stringContaining("The book starts only with the key of football-data.org"),
    end: expect.stringContaining("a source does not work"),
  });
});

test("at a terminal Enter leaves the choice to the page, and a number takes that competition; a script keeps openfootball", async () => {
  expect((await init([], "\n")).written).not.toContain("QUORUMBOOK_FEEDS");
  const number = competitionsAt(Date.now()).findIndex(({ id }) => id === "football-data:PL") + 1;
  const chosen = await init([], `99\n${number}\nright\nno\n`);
  expect(chosen.said).toContain("The answer must be none, a number of the list");
  expect(chosen.written).toContain("QUORUMBOOK_FEEDS=football-data:PL\nQUORUMBOOK_FOOTBALL_DATA_KEY=right\n");
  expect(chosen.written).toContain("QUORUMBOOK_WHOLE_ROUNDS=1\n");
  for (const { written } of [await init([]), await init(["--yes"], "")])
    expect(written).toContain("QUORUMBOOK_FEEDS=openfootball:en.1\n");
  // A source that somebody has chosen stays, and waits for its key.
  expect((await init([], "football-data:BL1\n\n")).written).toContain("QUORUMBOOK_FEEDS=football-data:BL1\n");
});

test("a number after a feed's name is a competition of that service, and not one of the list", async () => {
  const { written } = await init(["--yes", "--feeds", "football-data:PL,2014,2"]);
  expect(written).toContain("QUORUMBOOK_FEEDS=football-data:PL,2014,2\n");
});
