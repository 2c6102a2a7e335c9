// @module-tag feature
// An exhaustive model check of src/backup/history/decisions.ts: two sites, one disk image, one withdrawal, a bet, and every order of
// their events. A site stands for a whole Raft cluster. Unreachable storage is a search that does not happen, and an upload
// can land after its site has crashed. Restores, fencing markers, pruning and the user database are left out.
//
// A log is a string with one character for each entry: a digit begins that leadership, `b` is a bet, and `c` the claim.
import { comparePosition, type History, positionIn } from "@quorumbook/betting-core/internal";
import { expect, test } from "vitest";
import { confirms, judgeHistory, type Verdict } from "../../src/backup/history/decisions.ts";
import { LEASE_MS } from "../../src/backup/lease.ts";

const [ENTRIES_MAX, ELECTIONS_MAX] = [4, 2];

const SHIPPED = {
  compare: comparePosition,
  confirms,
  waitsForBackup: true,
  needsCheck: true,
  hasRandomIds: true,
  announces: true,
  hasBarrier: true,
  hasBets: true,
  /** Other claims cause checks too, and an operator may accept a loss while a check grows old. */
  hasOtherClaims: false,
  acceptsLosses: false,
};
type Rule = typeof SHIPPED;

interface Site {
  readonly log: string;
  readonly verdict: Verdict;
  /** A leader announces itself, and then searches the storage, before it uploads. */
  readonly phase: "down" | "elected" | "announced" | "uploading";
  readonly claim: "none" | "logged" | "stored";
  /** The last check, which other claims may have caused: how far the backup reached before it, and its age. */
  readonly storedIndex: number | undefined;
  readonly ageMs: number;
}

interface State {
  readonly sites: readonly Site[];
  /** Each object and announcement is the log up to its position. */
  readonly objects: readonly string[];
  readonly announcements: readonly string[];
  readonly upload: string;
  readonly isImageUsed: boolean;
  readonly elections: number;
  readonly isPaid: boolean;
}

type Step = readonly [what: string, change: Partial<State>, violation?: string | false | undefined];

const NO_CHECK = { storedIndex: undefined, ageMs: 0 };
const DOWN: Site = { ...NO_CHECK, log: "", verdict: "consistent", phase: "down", claim: "none" };

function historyFrom(log: string, { hasRandomIds }: Rule): History {
  const begun = [...log.matchAll(/\d/g)];
  return {
    index: log.length,
    leaderships: begun.map((id, term) => ({ id: hasRandomIds ? id[0] : `${term}`, after: id.index })),
  };
}

/** A log that another one continues shows nothing new. */
function adding(logs: readonly string[], log: string): readonly string[] {
  return logs.some((one) => one.startsWith(log))
    ? logs
    : [...logs.filter((one) => !log.startsWith(one)), log].sort();
}

/** Like the real search, it sees every announcement, but only the objects after the last own one. */
function search(state: State, { log, phase }: Site, rule: Rule): [Verdict, string | false] {
  const lastOwn = Math.max(
    0,
    ...state.objects.filter((one) => log.startsWith(one)).map(({ length }) => length),
  );
  const seen = [...state.announcements, ...state.objects.filter(({ length }) => length > lastOwn)];
  const evidence = seen
    .map((one) => historyFrom(one, rule))
    .map((history) => ({ position: positionIn(history), ancestry: history.leaderships, isAuthentic: true }));
  // Without a barrier, a deposed leader may lack the last entry.
  const own = historyFrom(rule.hasBarrier ? log : log.slice(0, -1), rule);
  const verdict = judgeHistory(own, evidence, phase === "down", rule.compare);
  if (verdict === "consistent")
    return [verdict, seen.some((one) => !log.startsWith(one)) && "a fork is missed"];
  if (!state.isImageUsed) return [verdict, "a healthy cluster stops"];
  const mustStop = phase === "down" && seen.some((one) => one !== log && one.startsWith(log));
  return [verdict, mustStop !== (verdict === "behind") && "the wrong cluster stops"];
}

/** Most states share their searches. */
const searches = new Map<string, ReturnType<typeof search>>();

function* stepsOf(state: State, at: number, rule: Rule): Generator<Step> {
  const site = state.sites[at]!;
  const { log, phase, claim } = site;
  const step = (what: string, own: Partial<Site>, all?: Partial<State>, violation?: string | false): Step => [
    `${"AB"[at]} ${what}`,
    { sites: state.sites.with(at, { ...site, ...own }), ...all },
    violation,
  ];
  // The image may be of any earlier moment.
  const original = state.sites[0]!.log;
  for (let end = state.isImageUsed ? 0 : original.length; end > 0; end--)
    yield step(
      `gets the image of entry ${end}`,
      { ...DOWN, log: original.slice(0, end) },
      { isImageUsed: true },
    );
  if (log === "" || site.verdict === "behind") return;
  const hasAlarm = site.verdict !== "consistent";
  const key = [log, phase === "down", state.isImageUsed, state.objects, state.announcements].join("|");
  if (!searches.has(key)) searches.set(key, search(state, site, rule));
  const [verdict, violation] = hasAlarm ? [site.verdict] : searches.get(key)!;
  yield step("searches", { verdict, phase: phase === "announced" ? "uploading" : phase }, {}, violation);
  const [hasRoom, elections] = [log.length < ENTRIES_MAX, state.elections + 1];
  // The cashier retries a claim that has got no response.
  const retried = claim === "none" ? claim : "logged";
  const mayElect = hasRoom && elections <= ELECTIONS_MAX;
  if (mayElect) yield step("elects", { ...NO_CHECK, log: log + elections, phase: "elected" }, { elections });
  if (phase === "down") return;
  // A site that never returns is one that takes no more steps.
  if (mayElect) yield step("crashes", { ...NO_CHECK, phase: "down", claim: retried });
  if (hasRoom && rule.hasBets && !log.includes("b")) yield step("takes a bet", { log: `${log}b` });
  if (hasRoom && !hasAlarm && !log.includes("c"))
    yield step("logs the claim", { log: `${log}c`, claim: "logged" });
  const announcements = rule.announces ? adding(state.announcements, log.replace(/\D*$/, "")) : [];
  if (phase === "elected") yield step("announces", { phase: "announced" }, { announcements });
  if (phase === "uploading" && state.upload === "" && !state.objects.includes(log))
    yield step("uploads", {}, { upload: log });
  // The operator keeps this history, waits for a lease, and pays unless the provider's statement has the withdrawal.
  if (rule.acceptsLosses && hasAlarm && !state.isPaid)
    yield step(
      "accepts the loss and pays",
      {},
      {
        sites: state.sites.map((one) =>
          one === site ? DOWN : { ...one, ageMs: one.storedIndex === undefined ? 0 : LEASE_MS },
        ),
        announcements: adding(state.announcements, `${log}9`),
        isPaid: true,
      },
    );
  if (claim === "none" || hasAlarm) return;
  const [{ storedIndex, ageMs }, claimIndex] = [site, log.indexOf("c") + 1];
  if (claim === "logged" && state.objects.some((one) => one.includes("c") && log.startsWith(one)))
    yield step("finds the claim stored", { claim: "stored" });
  // At worst, a check reads everything at its beginning, and any number of steps pass before it is used.
  if (claim === "stored" || rule.hasOtherClaims)
    yield step("checks", {
      storedIndex: claim === "stored" ? claimIndex : claimIndex - 1,
      ageMs: 0,
      verdict,
    });
  const isConfirmed =
    !rule.needsCheck || (storedIndex !== undefined && rule.confirms({ storedIndex, ageMs }, claimIndex));
  if (isConfirmed && (claim === "stored" || (!rule.waitsForBackup && phase === "uploading")))
    yield step(
      "pays",
      { ...NO_CHECK, claim: "none" },
      { isPaid: true },
      state.isPaid && "a withdrawal is paid twice",
    );
}

/** Searches breadth first, until it finds the wanted violation. Returns the shortest path to each that it has met. */
function explore(rule: Rule, wanted?: string) {
  searches.clear();
  const sites = [{ ...DOWN, log: "0", phase: "elected" } as const, DOWN];
  const first: State = {
    sites,
    objects: [],
    announcements: [],
    upload: "",
    isImageUsed: false,
    elections: 0,
    isPaid: false,
  };
  const keyOf = ({ sites, ...rest }: State) =>
    `${sites.map((site) => Object.values(site).join()).join()}|${Object.values(rest).join("|")}`;
  const [seen, queue] = [new Set([keyOf(first)]), [{ state: first, path: "" }]];
  const violations: Record<string, string> = {};
  for (const { state, path } of queue) {
    if (wanted !== undefined && wanted in violations) break;
    const steps = [...stepsOf(state, 0, rule), ...stepsOf(state, 1, rule)];
    if (state.upload !== "")
      steps.push(
        ["the upload fails", { upload: "" }],
        ["the upload lands", { upload: "", objects: adding(state.objects, state.upload) }],
      );
    for (const [what, change, violation] of steps) {
      if (violation) violations[violation] ??= path + what;
      const next = { ...state, ...change };
      if (seen.size < seen.add(keyOf(next)).size) queue.push({ state: next, path: `${path}${what}, ` });
    }
  }
  return { violations, states: queue.map(({ state }) => state) };
}

test("in every order of events, no withdrawal is paid twice, and no healthy cluster stops", () => {
  const { violations, states } = explore(SHIPPED);
  expect(violations).toEqual({});
  // The rules must not be safe merely because nothing happens.
  const afterPayout = states
    .filter(({ isPaid }) => isPaid)
    .flatMap(({ sites }) => sites.map(({ verdict }) => verdict));
  expect(new Set(afterPayout)).toEqual(new Set(["consistent", "behind", "forked"]));
});

test("no withdrawal is paid twice if checks are shared, and grow old", () => {
  expect(
    explore({ ...SHIPPED, hasBets: false, hasOtherClaims: true, acceptsLosses: true }).violations,
  ).toEqual({});
});

const assuming = (facts: object): Partial<Rule> => ({
  confirms: (check, index) => confirms({ ...check, ...facts }, index),
});

test.each<[string, string, Partial<Rule>]>([
  [
    "only indexes are compared",
    "a withdrawal is paid twice",
    { compare: (own, { index }) => ({ is: index > own.index ? "ahead" : "contained" }) },
  ],
  ["indexes and terms are compared", "a withdrawal is paid twice", { hasRandomIds: false }],
  [
    "a payout does not wait for the backup",
    "a withdrawal is paid twice",
    { waitsForBackup: false, needsCheck: false },
  ],
  ["the storage is not read again", "a withdrawal is paid twice", { needsCheck: false }],
  [
    "a check may begin before the backup has the claim",
    "a withdrawal is paid twice",
    { ...assuming({ storedIndex: ENTRIES_MAX }), hasOtherClaims: true },
  ],
  ["a check has no lease", "a withdrawal is paid twice", { ...assuming({ ageMs: 0 }), acceptsLosses: true }],
  ["leaderships are not announced", "a withdrawal is paid twice", { announces: false }],
  ["there is no read barrier", "a healthy cluster stops", { hasBarrier: false }],
])("if %s, %s", (_, violation, weaker) => {
  // Each has a counterexample without a bet, which is found sooner.
  expect(explore({ ...SHIPPED, hasBets: false, ...weaker }, violation).violations).toHaveProperty([
    violation,
  ]);
});
