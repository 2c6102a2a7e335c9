// @module-tag feature
// A feed's silence holds for as long as it lasts, whatever happens to a match in the meantime.
import { expect, it } from "vitest";
import { restoreBook } from "../../src/index.ts";
import { Desk, KICK_OFF, match, reason, RESULT } from "./desk.ts";

const SILENT = "The data feed is silent";
const [name, fixtureId] = ["own", 1];

function fed() {
  const desk = new Desk();
  const reports = (validMs?: number, feed = name) =>
    desk.answer("reportFeed", { name: feed, report: { waiting: [] }, ...(validMs && { validMs }) });
  reports(1_000);
  desk.accept("putFixture", match([RESULT], { feed: { name } }));
  return {
    desk,
    reports,
    fallsSilent: () => desk.tick(desk.now + 1_000),
    control: (by: "hand" | "feed") => desk.accept("setControl", { fixtureId, by }),
    change: (to: "open" | "suspended", more = {}) => desk.accept("changeFixture", { fixtureId, to, ...more }),
    shown: () => desk.game(1).reason ?? desk.game(1).status,
  };
}

it.each(["before", "after"])(
  "a match that was taken over %s the silence is suspended when it is given back",
  (when) => {
    const { fallsSilent, control, change, shown } = fed();
    if (when === "after") fallsSilent();
    control("hand");
    fallsSilent();
    change("open");
    expect(shown()).toBe("open");
    control("feed");
    expect(shown()).toBe(SILENT);
  },
);

it("a postponed match that is given a start during the silence does not open", () => {
  const { desk, fallsSilent, shown } = fed();
  desk.accept("recordFacts", { fixtureId, facts: { state: "postponed" } });
  fallsSilent();
  desk.accept("recordStart", { fixtureId, startsAt: KICK_OFF + 1 });
  expect(shown()).toBe(SILENT);
});

it("a suspension of the feed that a person has lifted returns with the match", () => {
  const { control, change, shown } = fed();
  change("suspended", { reason: "Lost", byFeed: true });
  control("hand");
  change("open");
  control("feed");
  expect(shown()).toBe("Lost");
  change("open", { byFeed: true });
  expect(shown()).toBe("open");
});

it("a person's resumption lifts their own suspension first, and then the silence", () => {
  const { desk, fallsSilent, change, shown } = fed();
  change("suspended", { reason });
  fallsSilent();
  change("open");
  expect(shown()).toBe(SILENT);
  change("open");
  fallsSilent();
  desk.place(1, 1, 100);
  expect(shown()).toBe("open");
});

it("a postponed match with a new start does not open at the prices of a silent feed", () => {
  const { desk, fallsSilent, shown } = fed();
  desk.record({ state: "postponed" });
  fallsSilent();
  desk.accept("putFixture", match([], { startsAt: KICK_OFF + 3_600_000 }));
  expect(shown()).toBe(SILENT);
});

it("a silent feed resumes a match only after a report with a new time", () => {
  const { reports, fallsSilent, change, shown } = fed();
  fallsSilent();
  reports();
  change("open", { byFeed: true });
  expect(shown()).toBe(SILENT);
  reports(1_000);
  change("open", { byFeed: true });
  expect(shown()).toBe("open");
  fallsSilent();
  expect(shown()).toBe(SILENT);
});

it("a bet is refused before the tick, as after a restore or an election", () => {
  const { desk, shown } = fed();
  desk.now += 1_000;
  expect(() => desk.place(1, 1, 100)).toThrow(/betting_closed/);
  expect(shown()).toBe("open");
});

it("a forgotten feed is silent, also in a snapshot, and gives its row to another", async () => {
  const { desk, reports, shown } = fed();
  desk.accept("reportFeed", { name });
  expect(desk.book.feeds()).toEqual([]);
  desk.tick(desk.now);
  expect(shown()).toBe(SILENT);
  expect((await restoreBook(desk.book.snapshot().encode())).digest()).toBe(desk.book.digest());
  for (let count = 0; count < 65; count++) reports(undefined, `feed${count}`);
  expect(desk.book.feeds()).toHaveLength(64);
});
