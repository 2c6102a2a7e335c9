// One search over accounts, bets, multiples, payments, matches and screens. It asks only what the user may read.
import type { Answer, UserRow } from "@quorumbook/client";
import { commands } from "../../page/client.ts";
import { may } from "../../page/may.ts";
import { isRoom } from "../../page/site.ts";
import { consoleWords } from "../../strings/console.ts";
import { strings } from "../../strings/staff.ts";
import { formatMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import { mayLookUpAtSite, readSiteUsers, siteUserName } from "../staff/site-users.ts";
import { customerPath, paymentsPath } from "../staff/links.tsx";
import type { MenuItem } from "./menu-items.ts";

export const OF_A_KIND_MAX = 8;
const PREFIXES = { bet: "", multiple: "M", payment: "P" };
const DAY_MS = 86_400_000;
const words = strings.customers;

export interface Hit {
  readonly path: string;
  readonly name: string;
  readonly note: string;
  /** The customer whose bet or payment it is. */
  readonly ownerId?: string;
  readonly isExact: boolean;
}

const mayReadUsers = (): boolean => may("GET /api/auth/users");
const mayReadFiles = (): boolean => may("GET /api/admin/users/:id/bets");
const mayReadMatches = (): boolean => may("GET /api/admin/fixtures");

/** What this user can search for. */
export function searchable(): string[] {
  return [
    ...(mayReadUsers() ? ["customer"] : []),
    ...(mayReadFiles() ? ["bet"] : []),
    ...(may("GET /api/admin/search") ? ["payment"] : []),
    ...(mayReadMatches() ? ["match"] : []),
    "screen",
  ];
}

/** Whatever the text means exactly comes first. */
export async function search(text: string, screens: readonly MenuItem[]): Promise<Answer<Hit[]>> {
  const answers = await Promise.all([
    ...(may("GET /api/admin/search") ? [findNumbered(text)] : []),
    ...(mayLookUpAtSite(text) ? [findSiteUser(text)] : []),
    ...(mayReadUsers() ? findUsers(text) : []),
    ...(mayReadMatches() ? findMatches(text) : []),
  ]);
  const found = new Map(findScreens(text, screens).map((hit) => [hit.path, hit]));
  for (const answer of answers) {
    if (!answer.ok) return answer;
    for (const hit of answer.value) if (!found.has(hit.path)) found.set(hit.path, hit);
  }
  const value = [...found.values()].sort((one, other) => Number(other.isExact) - Number(one.isExact));
  return { ok: true, index: 0, value };
}

/** The hit that Enter may open: the only exact one, or else the only one. */
export function onlyMeaning(hits: readonly Hit[]): Hit | undefined {
  const exact = hits.filter((hit) => hit.isExact);
  const meant = exact.length > 0 ? exact : hits;
  return meant.length === 1 ? meant[0] : undefined;
}

function findScreens(text: string, screens: readonly MenuItem[]): Hit[] {
  return screens
    .filter((screen) => screen.text.toLowerCase().startsWith(text.toLowerCase()))
    .map(({ path, text: name }) => ({
      path,
      name,
      note: consoleWords.search.screen,
      isExact: name.length === text.length,
    }));
}

function findNumbered(q: string) {
  return hitsOf(commands.call("GET /api/admin/search", { query: { q } }), (item) => ({
    path: mayReadFiles()
      ? `${customerPath(item.userId)}/${PREFIXES[item.kind]}${item.id}`
      : paymentsPath(item.userId),
    name: `${words.kinds[item.kind]}${item.id}`,
    note: `${item.about} · ${formatMoney(item.amount)} · ${formatTime(item.at)}`,
    ownerId: item.userId,
    isExact: true,
  }));
}

function findSiteUser(id: string) {
  return hitsOf(readSiteUsers([id]), ({ userId, name, blocked }) => ({
    path: customerPath(userId),
    name: siteUserName(userId, name),
    note: blocked ? words.blocked : "",
    isExact: true,
  }));
}

function nameOfUser({ username, shownName }: UserRow): string {
  if (shownName === undefined) return username;
  return isRoom.value ? shownName : `${username} (${shownName})`;
}

function findUsers(text: string) {
  const users = (query: object, isExact = true) =>
    hitsOf(commands.call("GET /api/auth/users", { query }), (user: UserRow) => ({
      path: mayReadFiles() ? customerPath(user.id) : paymentsPath(user.id),
      name: nameOfUser(user),
      note: user.disabled ? words.blocked : words.since(formatTime(user.createdAt)),
      isExact,
    }));
  return [
    ...(/^[\w.-]{3,32}$/.test(text) ? [users({ username: text })] : []),
    ...(/^\d{10,15}$/.test(text) ? [users({ ids: text })] : []),
    ...(text.includes("@") ? [users({ email: text.replaceAll(/^mailto:|^.*<|>$/g, "") })] : []),
    users({ q: text.slice(0, 200), limit: OF_A_KIND_MAX }, false),
  ];
}

/** The matches of the last week and those to come are first, since a team's history would crowd them out. */
function findMatches(text: string) {
  const weekAgo = new Date(Date.now() - 7 * DAY_MS).toISOString();
  return [{ from: weekAgo }, { to: weekAgo }].map((span) =>
    hitsOf(
      commands.exposedFixtures({ ...span, q: text.slice(0, 200), limit: OF_A_KIND_MAX, games: false }),
      (match) => ({
        path: `/admin/matches/${match.id}`,
        name: match.name,
        note: `${match.competition} · ${formatTime(match.startsAt)}`,
        isExact: false,
      }),
    ),
  );
}

async function hitsOf<Item>(
  asked: Promise<Answer<{ readonly items: readonly Item[] }>>,
  toHit: (item: Item) => Hit,
): Promise<Answer<Hit[]>> {
  const answer = await asked;
  return answer.ok ? { ...answer, value: answer.value.items.map(toHit) } : answer;
}
