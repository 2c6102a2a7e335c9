// The routes of both servers by subject, each with the sentences that its declaration implies.
import {
  ROUTE_LIST as ACCOUNT_ROUTES,
  repeatOf as accountRepeatOf,
  type Route as AccountRoute,
  rolesOf,
} from "@quorumbook/auth-server";
import {
  isAllowed,
  isInScope,
  repeatOf,
  ROLES,
  type Route,
  ROUTE_LIST,
  SCOPES,
  SITE_USER_ROUTES,
} from "@quorumbook/node-server";
import type { Repeat } from "@quorumbook/server-kit";
import type { Schema } from "./fields.ts";
import { code, either, prose } from "./markdown.ts";

export interface DeclaredRoute {
  /** Such as `GET /api/games/{id}`. */
  readonly name: string;
  readonly summary: string;
  readonly description?: string;
  readonly params?: Schema;
  readonly query?: Schema;
  readonly body?: Schema;
  readonly answer: Schema | null;
  readonly redirect?: string;
  /** Who may call it, and what else the server asks of the caller. */
  readonly conditions: readonly string[];
  readonly repeat?: Repeat | undefined;
}

export type Subjects = ReadonlyMap<string, readonly DeclaredRoute[]>;

const TWO_ADMINS = "../security/two-admins.md";

/** In the order of the page. A route belongs to the subject whose pattern ends furthest into its path. */
const BOOK_SUBJECTS = {
  Games: /\/games|\/offer|\/first-screen/,
  Bets: /^\/api\/(?:admin\/)?(?:bets|caps|full-outcomes)/,
  Changes: /\/changes/,
  Multiples: /\/multiples/,
  "Balance and limits":
    /^\/api\/(?:account|balance|transactions|limits|deposits|withdrawals|rights|requests)/,
  Payments: /\/payments|\/payouts|\/payout-hold|\/reviews|\/restore/,
  "Fixtures and results": /\/fixtures|\/facts/,
  "Prices and models": /\/prices|\/model|\/live|\/control|\/limit$|\/odds-history|\/games\/\{id\}\/terms/,
  "Teams and feeds": /\/teams|\/competitions|\/ratings|\/form|\/feeds/,
  "Receipts and draws": /\/receipt|\/checkpoint|\/draw|\/reveal/,
  "A club":
    /\/(?:table|seasons|missing-picks|rounds|standings|visit|picks|bulletin|allowance|overdue-results|proposal)|^\/api\/(?:members|results)/,
  "A game for points": /^\/api\/(?:round$|(?:admin\/)?points\/.*)|\/(?:pick|joker)$/,
  "A room": /\/room/,
  "A site's book": /^\/api\/site\/.*/,
  Customers: /\/users|\/search|\/winners|\/customers/,
  "The house":
    /\/(?:book|bankroll|audit|statement|rules|inbox|approvals|proposals|gains|guards|freezes|emergency-stop|stops|today|months|reports|admin\/results)/,
  "The cluster and its archive": /\/cluster|\/archive/,
};

const ACCOUNT_SUBJECTS = {
  Sessions: /\/(?:register|login|refresh|logout|sessions|terminal|\.well-known)/,
  "Your account": /\/(?:me|password|email|destination|forgot|reset$|reset\/|names)/,
  "Second factors": /\/(?:second-factors|passkeys|recovery-codes)/,
  "Sign-in at an OpenID provider": /\/oidc/,
  "A room": /\/room/,
  Invitations: /\/invitations/,
  "Keys for programs": /\/keys/,
  Users: /\/users|\/audit/,
  "The site and its news": /\/site|\/news/,
  "A club's competitions": /\/competitions|\/feed-accounts/,
};

export function bookRoutes(): Subjects {
  return bySubject<Route>(ROUTE_LIST, BOOK_SUBJECTS, repeatOf, (route, name) => [
    callersOf(route, !name.startsWith("GET ")),
    ...(SITE_USER_ROUTES.has(name.replaceAll(/\{(\w+)\}/g, ":$1"))
      ? ["The token of a site's user may call it."]
      : []),
    ...("key" in route ? conditionsOfWrite(route) : []),
    ...("preview" in route ? ["It changes nothing."] : []),
    ...("shared" in route ? ["Its response has an `ETag`."] : []),
    ...(route.expensive ? ["It has a rate limit of its own."] : []),
  ]);
}

export function accountRoutes(): Subjects {
  return bySubject<AccountRoute>(ACCOUNT_ROUTES, ACCOUNT_SUBJECTS, accountRepeatOf, (route) => {
    const guard = "secondPerson" in route ? route.secondPerson : undefined;
    return [
      accountCallersOf(route),
      ...(guard === "closed" ? [`With [two admins](${TWO_ADMINS}), it is closed to everybody.`] : []),
      ...(guard === "guarded" ? [`With [two admins](${TWO_ADMINS}), some changes are refused.`] : []),
      ...(route.perMinute ? [`An address may call it ${route.perMinute} times a minute.`] : []),
    ];
  });
}

function callersOf(route: Route, isWrite: boolean): string {
  if (route.access === "anyone")
    return route.openToStrangers === undefined
      ? "Anyone, without a token. In a private book, anyone with a token."
      : `Anyone, without a token. That holds in a private book too, because ${route.openToStrangers}.`;
  const roles = ROLES.filter((role) => isAllowed(role, route, isWrite));
  return holders(
    roles.length === ROLES.length ? undefined : roles,
    SCOPES.filter((scope) => isInScope(scope, route.scopes)),
  );
}

function accountCallersOf(route: AccountRoute): string {
  if (route.access === "anyone")
    return route.byCookie ? "Anyone with a refresh cookie." : "Anyone, without a token.";
  return holders(rolesOf(route), route.access === "admin" && route.scope ? [route.scope] : []);
}

function holders(roles: readonly string[] | undefined, scopes: readonly string[]): string {
  const people = roles === undefined ? "Every role" : `The role ${either(roles.map(code))}`;
  return `${people}. ${scopes.length === 0 ? "No program key" : `A key needs the scope ${either(scopes.map(code))}`}.`;
}

function conditionsOfWrite({ key, secondPerson }: Extract<Route, { key: string }>): string[] {
  const keyed = key === "required" ? ["It needs an `Idempotency-Key`."] : [];
  if (secondPerson === null) return keyed;
  if (secondPerson === "noStaff") return [...keyed, `With [two admins](${TWO_ADMINS}), staff are refused.`];
  const when =
    secondPerson === "ifRisky"
      ? "for some requests"
      : `if \`QUORUMBOOK_SECOND_PERSON\` has ${either((secondPerson === "payments" ? ["payments", "bankroll"] : [secondPerson]).map(code))}`;
  return [...keyed, `It needs [another admin's approval](${TWO_ADMINS}) ${when}.`];
}

function bySubject<Declared extends Omit<DeclaredRoute, "name" | "conditions">>(
  features: readonly Readonly<Record<string, Declared>>[],
  patterns: Readonly<Record<string, RegExp>>,
  repeatOfRoute: (route: Declared) => Repeat | undefined,
  conditionsOf: (route: Declared, name: string) => string[],
): Subjects {
  const subjects = new Map(Object.keys(patterns).map((subject) => [subject, [] as DeclaredRoute[]]));
  for (const [declared, route] of features.flatMap((routes) => Object.entries(routes))) {
    const name = declared.replaceAll(/:(\w+)/g, "{$1}");
    const ends = Object.entries(patterns).flatMap(([subject, pattern]) => {
      const found = pattern.exec(name.split(" ")[1]!);
      return found ? { subject, end: found.index + found[0].length } : [];
    });
    const [best] = ends.toSorted((one, other) => other.end - one.end);
    if (best === undefined) throw new Error(`Give ${name} a subject in scripts/manual/declared-routes.ts.`);
    const conditions = conditionsOf(route, name);
    subjects
      .get(best.subject)!
      .push({ ...route, name, summary: prose(route.summary), conditions, repeat: repeatOfRoute(route) });
  }
  // The routes of the staff follow those of the customers, and sort keeps the order of the contracts.
  const rank = ({ name }: DeclaredRoute): number => Number(name.includes("/api/admin/"));
  for (const routes of subjects.values()) routes.sort((one, other) => rank(one) - rank(other));
  return subjects;
}
