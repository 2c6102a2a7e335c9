// @module-tag feature
import { testFetch } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import {
  ExposedFixturesPage,
  FactsAnswer,
  FactsPreviewAnswer,
  FixtureDetailAnswer,
  FixturesPage,
  ImportAnswer,
} from "../../src/features/fixtures/schemas.ts";
import { AuditPage, StatementPage } from "../../src/features/house/schemas.ts";
import { HOUR, MatchDay, RESULT, TOTAL } from "../support/match-day.ts";
import { conforms, expectProblem, startMemoryNode, type TestNode } from "../support/memory-node.ts";

let node: TestNode;
let day: MatchDay;

beforeAll(async () => {
  node = await startMemoryNode({ rules: {} });
  day = new MatchDay(node);
});
afterAll(() => node.close());

async function imported(fixtures: readonly object[], query = "") {
  const { body } = await day.admin("POST", `/api/fixtures${query}`, { fixtures });
  conforms(ImportAnswer, body);
  return body.items;
}

const postCsv = (url: string, csv: string) =>
  node.post(url, csv, { as: "admin", headers: { "content-type": "text/csv; charset=utf-8" } });

describe("an import", () => {
  it("creates a fixture once, and adds new markets later", async () => {
    const match = day.match({ markets: [RESULT] });
    const [first] = await imported([match]);
    expect(first).toEqual({ ref: match.ref, result: "created", fixtureId: 1, gameIds: [1] });
    expect(await imported([match, { ...match, markets: [TOTAL] }])).toEqual([
      { ...first, result: "same" },
      { ...first, result: "changed", gameIds: [1, 2] },
    ]);
    const { body } = await node.get("/api/fixtures/1");
    conforms(FixtureDetailAnswer, body);
    expect(body).toMatchObject({ name: "Arsenal – Chelsea", state: "scheduled", main: body.games[0] });
    expect(body.games[1]).toMatchObject({
      question: "Arsenal – Chelsea: Total 2.25",
      fixtureId: 1,
      type: "total",
      line: 2.25,
      closesAt: match.startsAt,
      outcomes: [{ label: "Over 2.25", odds: 1.9 }, { odds: 1.95 }],
    });
    expect((await node.get("/api/games?standalone=true")).body["items"]).toEqual([]);
  });

  it("refuses single fixtures, and a dry run says the same without a change", async () => {
    const large = { markets: [{ ...RESULT, pricing: { ...RESULT.pricing, margin: 60_000_000 } }] };
    const fixtures = [
      { markets: [{ ...TOTAL, line: 2.3 }] },
      { participants: ["K\u00f6ln", " Ko\u0308ln"] },
      { ...large, participants: ["Leeds", "Hull"] },
      large,
    ].map((fields) => day.match(fields));
    const before = node.digest();
    const dry = await imported(fixtures, "?dryRun=true");
    expect(node.digest()).toBe(before);
    const real = await imported(fixtures);
    expect(real).toMatchObject([
      { code: "invalid_request", errors: [{ path: "/markets/0/line" }] },
      { code: "invalid_request" },
      { result: "created" },
      { code: "house_underfunded", margin: 60_000_000 },
    ]);
    expect(dry).toEqual(real.with(2, { ref: fixtures[2]!.ref, result: "created", gameIds: [] }));
  });

  it("does nothing if the schema refuses any part of the body", async () => {
    const before = node.digest();
    const fixtures = [day.match(), day.match({ colour: "red" })];
    expectProblem(await day.admin("POST", "/api/fixtures", { fixtures }), 400, "invalid_request");
    expect(node.digest()).toBe(before);
  });

  it("takes CSV, and names row and column of each problem", async () => {
    const csv = (line: string) =>
      `ref;competition;home;away;startsAt;type;line;odds\ncsv;L;A;B;${day.time(HOUR)};1x2;;2 3 4\ncsv;;;;;total;${line};1,9 1,9`;
    const unreadable = await postCsv("/api/fixtures", csv("many"));
    expectProblem(unreadable, 400, "invalid_request");
    expect(unreadable.body).toMatchObject({ row: 3, column: "line" });
    expect((await postCsv("/api/fixtures", csv("-1"))).body).toMatchObject({
      items: [{ result: "refused", detail: expect.stringContaining("row 3, column line") }],
    });
    expect((await postCsv("/api/fixtures?echo=true", csv("2,5"))).body).toMatchObject({
      items: [{ result: "created" }],
      fixtures: [{ markets: [{}, { line: 2.5 }] }],
    });
    expectProblem(await postCsv("/api/games", csv("2,5")), 415, "unsupported_media_type");
  });

  it("lets other work run while it previews a long file", async () => {
    const { startsAt } = day.match();
    const rows = Array.from({ length: 200 }, (_, at) => `long-${at},Cup,A,B,${startsAt}`);
    let [clock, turnBegan, longestTurn] = [0, 0, 0];
    const { book } = node.node.services.machine;
    const [start, find] = [performance.now(), book.fixture.bind(book)];
    vi.spyOn(performance, "now").mockImplementation(() => start + clock);
    // On this clock the preview of a fixture takes a millisecond.
    vi.spyOn(book, "fixture").mockImplementation((ref) => {
      longestTurn = Math.max(longestTurn, ++clock - turnBegan);
      return find(ref);
    });
    let nextTurn = setImmediate(function onTurn() {
      turnBegan = clock;
      nextTurn = setImmediate(onTurn);
    });
    onTestFinished(() => {
      clearImmediate(nextTurn);
      vi.restoreAllMocks();
    });
    await postCsv("/api/fixtures?dryRun=true", ["ref,competition,home,away,startsAt", ...rows].join("\n"));
    expect(clock).toBe(200);
    expect(longestTurn).toBeLessThan(20);
  });

  it("names the first fixture that the schema refuses, or that there are too many", async () => {
    const [good, bad] = [day.match(), day.match({ venue: "Wembley" })];
    for (const [body, path] of [
      [{ fixtures: [good, good, bad, bad] }, "/fixtures/2/venue"],
      [{ fixtures: [good], dryRun: true }, "/dryRun"],
      [{ fixtures: Array.from({ length: 501 }, () => good) }, "/fixtures"],
    ] as const) {
      expect((await day.admin("POST", "/api/fixtures", body)).body).toMatchObject({
        status: 400,
        errors: [{ path }],
      });
    }
  });

  it("takes 1 MiB and no more", async () => {
    const json = JSON.stringify({ fixtures: [day.match()] });
    expect((await day.admin("POST", "/api/fixtures", json.padEnd(2 ** 20))).status).toBe(200);
    expectProblem(
      await day.admin("POST", "/api/fixtures", json.padEnd(2 ** 20 + 1)),
      413,
      "payload_too_large",
    );
  });
});

describe("the list of fixtures", () => {
  it("has the earliest first, in pages, and finds words without their accents", async () => {
    const cup = (hours: number) =>
      day.match({
        ref: `cup-${hours}`,
        competition: "Cup",
        participants: ["Köln", "Mainz"],
        startsAt: day.time(hours * HOUR),
      });
    await imported([cup(4), cup(2), cup(3), cup(1)]);
    const url = `/api/fixtures?q=mainz+koln&competition=Cup&from=${day.time(2 * HOUR)}&limit=2`;
    const { body } = await node.get(url);
    conforms(FixturesPage, body);
    expect(body.items.map(({ ref }) => ref)).toEqual(["cup-2", "cup-3"]);
    expect((await node.get(`${url}&cursor=${body.nextCursor}`)).body).toMatchObject({
      items: [{ ref: "cup-4" }],
      nextCursor: null,
    });
  });

  it.each([
    ["gzip, br", "br"],
    ["br;q=0, gzip", "gzip"],
    ["gzip;q=0", null],
    ["identity", null],
  ])("answers Accept-Encoding %s with %s", async (accepted, encoding) => {
    await imported([day.match(), day.match(), day.match()]);
    const answer = await testFetch(`http://127.0.0.1:${await node.port()}/api/fixtures`, {
      headers: { "accept-encoding": accepted },
    });
    expect(answer.headers.get("content-encoding")).toBe(encoding);
    expect(await answer.json()).toEqual((await node.get("/api/fixtures")).body);
  });

  it("shows admins the worst score over all markets", async () => {
    const { result, total } = await day.open({ competition: "Risk" });
    await day.bet("risky", result);
    await day.bet("risky", total);
    const { body } = await day.admin("GET", "/api/admin/fixtures?competition=Risk&games=true");
    conforms(ExposedFixturesPage, body);
    expect(body.items).toMatchObject([
      { exposure: { worst: { result: -1_850 } }, margin: 55_000, games: [{}, {}] },
    ]);
  });
});

describe("facts", () => {
  it("settle all markets as previewed, and a correction needs a reason", async () => {
    const { path, result, total } = await day.open();
    await day.bet("ann", result, "opt2");
    await day.bet("ann", total, "opt2");
    const facts = { state: "final", score: [1, 1] };
    expect((await day.admin("POST", `${path}/facts/preview`, { facts })).body).toMatchObject({
      code: "wrong_status",
      state: "scheduled",
    });
    node.advance(3 * HOUR);
    const { body: preview } = await day.admin("POST", `${path}/facts/preview`, { facts });
    conforms(FactsPreviewAnswer, preview);
    const { previewHash, ...grading } = preview;
    expect(grading).toMatchObject({
      paid: 3_600 + 1_475,
      markets: [{}, { grades: ["halfLost", "halfWon"] }],
    });
    expectProblem(
      await day.admin("POST", `${path}/facts`, { facts, previewHash: "old" }),
      409,
      "preview_stale",
    );
    const { body } = await day.admin("POST", `${path}/facts`, { facts, previewHash });
    conforms(FactsAnswer, body);
    expect(body).toMatchObject({ ...grading, fixture: { state: "final", facts } });

    const correction = { facts: { state: "final", score: [2, 0] } };
    expect((await day.admin("POST", `${path}/facts`, correction)).body).toMatchObject({
      code: "already_settled",
      facts,
    });
    const corrected = await day.admin("POST", `${path}/facts`, { ...correction, reason: "Typo" });
    expect(corrected.body["markets"]).toMatchObject([{ change: "resettled" }, { change: "same" }]);
    expect((await node.get("/api/balance", { as: "ann" })).body["balance"]).toBe(9_475);
    conforms(AuditPage, (await day.admin("GET", "/api/admin/audit")).body);
    conforms(StatementPage, (await day.admin("GET", "/api/admin/statement")).body);
  });

  it("of a postponed fixture become abandoned by the leader's tick after 48 hours", async () => {
    const { path } = await day.open();
    await day.admin("POST", `${path}/facts`, { facts: { state: "postponed" } });
    node.advance(50 * HOUR);
    await expect.poll(async () => (await node.get(path)).body["state"]).toBe("abandoned");
  });
});
