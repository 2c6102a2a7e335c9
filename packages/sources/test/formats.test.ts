// Each source's quirks, in made-up matches of its form.
import { expect, test } from "vitest";
import { readSourceFile } from "../src/index.ts";

const read = async (file: unknown, options = {}) =>
  (
    await readSourceFile(
      typeof file === "string" || file instanceof Uint8Array ? file : JSON.stringify(file),
      options,
    )
  ).matches;
const at = (time: string) => ({ at: Date.parse(time) });
const sides = (home: number | null, away: number | null) => ({ home, away });

test("football-data.co.uk has British times, and its highest prices are never taken", async () => {
  const file = [
    "\uFEFFDiv,Date,Time,HomeTeam,AwayTeam,FTHG,FTAG,FTR,HTHG,HTAG,B365H,B365D,B365A,MaxH,MaxD,MaxA,AvgH,AvgD,AvgA,B365>2.5,B365<2.5,AHh,B365AHH,B365AHA",
    "E0,01/08/2027,15:00,North,South,2,1,H,0,1,,,,3,4,5,1.9,3.5,4,1.8,2,-0.25,1.85,2.05",
  ].join("\n");
  expect(await read(file, { zone: "Asia/Tokyo" })).toMatchObject([
    {
      competition: "Premier League",
      start: at("2027-08-01T14:00Z"),
      markets: [{ odds: [1.9, 3.5, 4] }, { line: 2.5, odds: [1.8, 2] }, { type: "handicap", line: -0.25 }],
      result: { state: "final", score: [2, 1], halfTime: [0, 1] },
    },
  ]);
  expect(await read(file, { zone: "UTC", overrideZone: true })).toMatchObject([
    { start: at("2027-08-01T15:00Z") },
  ]);
});

test("fixturedownload.com has its zone in the file's name, and does not mark extra time", async () => {
  const file =
    "Match Number,Round Number,Date,Location,Home Team,Away Team,Result\n1,1,01/02/2027 14:00,Park,A,B,2 - 1\n2,Finals,03/02/2027 14:00,Park,A,C,1 - 0";
  expect(await readSourceFile(file, { name: "winter-cup-2027-UTC.csv" })).toMatchObject({
    competition: "Winter Cup 2027",
    question: undefined,
    matches: [
      { start: at("2027-02-01T14:00Z"), result: { score: [2, 1] }, counts: undefined },
      { counts: "perhapsExtraTime" },
    ],
  });
  const json = [
    {
      MatchNumber: 1,
      RoundNumber: 1,
      DateUtc: "2027-02-01 14:00:00Z",
      HomeTeam: "A",
      AwayTeam: "B",
      HomeTeamScore: 0,
      AwayTeamScore: 3,
    },
  ];
  expect(await read(json)).toMatchObject([{ start: at("2027-02-01T14:00Z"), result: { score: [0, 3] } }]);
});

test("openfootball's shoot-out gives a winner and no goals", async () => {
  const match = { date: "2027-06-11", time: "13:00 UTC-6", team1: "A", team2: "B" };
  const scores = [{ ft: [1, 1], ht: [0, 1], et: [2, 2], p: [3, 4] }, { ft: [0, 0] }, {}];
  expect(await read({ name: "Cup", matches: scores.map((score) => ({ ...match, score })) })).toMatchObject([
    { start: at("2027-06-11T19:00Z"), result: { score: [1, 1], scoreAfterOvertime: [2, 2], winner: 2 } },
    { result: { score: [0, 0], halfTime: [0, 0] } },
    expect.not.objectContaining({ result: expect.anything() }),
  ]);
});

test("football-data.org settles on regular time, or not at all", async () => {
  const match = { id: 7, utcDate: "2027-07-01T19:00:00Z", homeTeam: { name: "A" }, awayTeam: { name: "B" } };
  const shootOut = {
    winner: "HOME_TEAM",
    duration: "PENALTY_SHOOTOUT",
    fullTime: sides(3, 0),
    halfTime: sides(0, 0),
  };
  const matches = [
    {
      ...match,
      status: "FINISHED",
      score: { ...shootOut, regularTime: sides(0, 0), extraTime: sides(0, 0) },
    },
    { ...match, status: "FINISHED", score: shootOut },
    {
      ...match,
      status: "IN_PLAY",
      minute: 70,
      score: { duration: "REGULAR", fullTime: sides(1, 0), halfTime: sides(0, 0) },
    },
  ];
  const [decided, unclear, running] = await read({ competition: { name: "Cup" }, matches });
  expect(decided).toMatchObject({
    ref: "7",
    result: { score: [0, 0], scoreAfterOvertime: [0, 0], winner: 1 },
  });
  expect([unclear?.result, unclear?.faults?.[0]?.about]).toEqual([undefined, "result"]);
  expect([running?.result, running?.live]).toEqual([
    undefined,
    { phase: "secondHalf", minute: 70, score: [1, 0], halfTime: [0, 0] },
  ]);
});

test("The Odds API's outcomes and scores are found by name", async () => {
  const event = {
    id: "e1",
    sport_key: "basketball_x",
    sport_title: "X",
    commence_time: "2027-07-10T00:00:00Z",
    home_team: "Zebras",
    away_team: "Ants",
  };
  const markets = [
    {
      key: "h2h",
      outcomes: [
        { name: "Ants", price: 300 },
        { name: "Zebras", price: -400 },
      ],
    },
    {
      key: "spreads",
      outcomes: [
        { name: "Ants", price: -125, point: 7.5 },
        { name: "Zebras", price: 100, point: -7.5 },
      ],
    },
  ];
  const scores = [
    { name: "Ants", score: "49" },
    { name: "Zebras", score: "62" },
  ];
  const [offered, over] = await read([
    { ...event, bookmakers: [{ key: "a", markets }] },
    { ...event, completed: true, scores },
  ]);
  expect(offered?.markets).toEqual([
    { type: "winner", odds: [1.25, 4] },
    { type: "handicap", period: "withOvertime", line: -7.5, odds: [2, 1.8] },
  ]);
  expect(over).toMatchObject({ sport: "basketball", counts: "overtime", result: { score: [62, 49] } });
});

test("OpenLigaDB's results are found by their type, also in a copy that is not UTF-8", async () => {
  const match = {
    matchID: 1,
    matchDateTimeUTC: "2027-11-24T19:30:00Z",
    team1: { teamName: "Köln" },
    team2: { teamName: "B" },
    matchIsFinished: true,
    matchResults: [
      { resultTypeID: 2, pointsTeam1: 2, pointsTeam2: 1 },
      { resultTypeID: 1, pointsTeam1: 0, pointsTeam2: 1 },
    ],
  };
  const rounds = ["12. Spieltag", "Achtelfinale"].map((groupName) => ({ ...match, group: { groupName } }));
  expect(await read(Buffer.from(JSON.stringify(rounds)))).toMatchObject([
    { participants: ["Köln", "B"], result: { score: [2, 1], halfTime: [0, 1] }, counts: undefined },
    { counts: "perhapsExtraTime" },
  ]);
});

test("API-Football's running score is no result, and its errors come with status 200", async () => {
  const item = (short: string) => ({
    fixture: { id: 1, date: "2027-08-31T18:30:00+00:00", status: { short } },
    league: { name: "Premier League", country: "Ukraine" },
    teams: { home: { name: "A" }, away: { name: "B" } },
    goals: sides(2, 1),
    score: { halftime: sides(1, 0), fulltime: sides(1, 1) },
  });
  const [running, over] = await read({ get: "fixtures", errors: [], response: [item("1H"), item("AET")] });
  expect(running?.result).toBeUndefined();
  expect(over).toMatchObject({
    competition: "Premier League (Ukraine)",
    result: { score: [1, 1], scoreAfterOvertime: [2, 1] },
  });
  await expect(read({ get: "fixtures", errors: { token: "Missing key" }, response: [] })).rejects.toThrow(
    "Missing key",
  );
});

test("ESPN's odds are American without a sign, and only its football is read", async () => {
  const competitors = [
    { homeAway: "away", team: { displayName: "B" } },
    { homeAway: "home", team: { displayName: "A" } },
  ];
  const odds = [
    { homeTeamOdds: { moneyLine: 150 }, drawOdds: { moneyLine: 250 }, awayTeamOdds: { moneyLine: 200 } },
  ];
  const events = [{ id: "5", date: "2027-09-17T17:00Z", competitions: [{ competitors, odds }] }];
  expect(await read({ leagues: [{ uid: "s:600~l:1", name: "L" }], events })).toMatchObject([
    { participants: ["A", "B"], markets: [{ odds: [2.5, 3.5, 3] }] },
  ]);
  await expect(read({ leagues: [{ uid: "s:70~l:1", name: "Ice" }], events })).rejects.toThrow(
    "only football",
  );
});

test("a calendar has its sides and scores in titles", async () => {
  const event = (start: string, title: string) =>
    `BEGIN:VEVENT\nUID:${title.length}@league.example\nDTSTART${start}\nSUMMARY:${title}\nEND:VEVENT`;
  const zone =
    "BEGIN:VTIMEZONE\nTZID:Club Time\nBEGIN:STANDARD\nDTSTART:19700101T000000\nTZOFFSETFROM:+0300\nTZOFFSETTO:+0300\nEND:STANDARD\nEND:VTIMEZONE";
  const events = [
    event(":20270814T140000Z", "[A1] 🇲🇽 North 2-0 So\n uth 🇿🇦 [001]"),
    event(";TZID=Europe/Berlin:20270814T160000", "West @ East"),
    event(";TZID=Club Time:20270814T170000", "Hill vs. Lake"),
    event(":20270814T140000Z", "A 3-1 (aet) B"),
    event(";VALUE=DATE:20270814", "Club dinner"),
  ];
  const start = at("2027-08-14T14:00Z");
  expect(await read(`BEGIN:VCALENDAR\n${zone}\n${events.join("\n")}\nEND:VCALENDAR\n`)).toMatchObject([
    {
      ref: expect.stringMatching(/^id-/),
      participants: ["North", "South"],
      start,
      result: { score: [2, 0] },
    },
    { participants: ["East", "West"], start },
    { participants: ["Hill", "Lake"], start },
    { participants: ["A", "B"], faults: [{ about: "result" }] },
  ]);
});
