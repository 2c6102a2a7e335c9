// Links to customers, games and matches by id.
import type { RouteName } from "@quorumbook/client";
import { useEffect } from "preact/hooks";
import { withShortNames } from "../../matches/play.ts";
import { commands, fixtures, games, offer, session } from "../../page/client.ts";
import { may } from "../../page/may.ts";
import { isRoom } from "../../page/site.ts";
import { UserNames } from "../../stores/user-names.ts";
import { strings } from "../../strings/staff.ts";
import { mayLookUpAtSite, siteNames, siteUserName } from "./site-users.ts";

/** Outside a room, customers can change their shown name at any time, so staff go by the login name. */
const names = new UserNames(commands, () => isRoom.peek());

/** Ids begin with the same digits, so an account without a name is shown by its last ones. */
export function userName(userId: string): string {
  if (mayLookUpAtSite(userId)) return siteUserName(userId, siteNames.of(userId));
  const own = session.user.value;
  const name = may("GET /api/auth/users") ? names.of(userId) : own?.id === userId ? own.username : undefined;
  return (
    name ?? (/^\d+$/.test(userId) ? strings.names.account(userId.replace(/^\d+(?=\d{7}$)/, "…")) : userId)
  );
}

/** @param betId opens this bet on the customer's page */
export function CustomerLink(props: { userId: string; betId?: number | undefined; text?: string }) {
  const { userId, betId, text = userName(userId) } = props;
  if (may("GET /api/admin/users/:id/bets")) return <a href={customerPath(userId, betId)}>{text}</a>;
  if (may("POST /api/admin/payments")) return <a href={paymentsPath(userId)}>{text}</a>;
  return <LinkIf call="GET /api/admin/winners/:id" href={winnerPath(userId)} text={text} />;
}

/** Plain text for those who may not call the route that the linked screen needs. */
function LinkIf({ call, href, text }: { call: RouteName; href: string; text: string }) {
  return may(call) ? <a href={href}>{text}</a> : <span>{text}</span>;
}

export function customerPath(userId: string, betId?: number): string {
  return `/admin/customers/${encodeURIComponent(userId)}${betId === undefined ? "" : `/${betId}`}`;
}

/** The customer's betting without personal data, which a trader gets instead of the file. */
export function winnerPath(userId: string): string {
  return `/admin/winners/${encodeURIComponent(userId)}`;
}

/** The customer's payments, which a cashier gets instead of the file. */
export function paymentsPath(userId: string): string {
  return `/admin/payments/${encodeURIComponent(userId)}`;
}

/** @param isShort uses the teams' short names */
export function GameLink({ id, isShort = false }: { id: number; isShort?: boolean }) {
  const game = games.find(id)?.peek();
  const name =
    game && isShort ? withShortNames(game.question, fixtures.peek(game.fixtureId)) : game?.question;
  useEffect(() => {
    if (name === undefined) void offer.readGame(id);
  }, [id]);
  return (
    <LinkIf
      call="GET /api/admin/fixtures"
      href={`/admin/games/${id}`}
      text={name ?? strings.names.game(id)}
    />
  );
}

export function MatchLink({ id }: { id: number }) {
  const name = fixtures.find(id)?.name;
  useEffect(() => {
    if (name === undefined) void offer.readFixture(id);
  }, [id]);
  return (
    <LinkIf
      call="GET /api/admin/fixtures"
      href={`/admin/matches/${id}`}
      text={name ?? strings.names.match(id)}
    />
  );
}

/** What a line of a log is about: "Bet 6 · tom · Brighton – Newcastle". */
export function Subject(props: {
  gameId?: number;
  fixtureId?: number;
  userId?: string;
  betId?: number | undefined;
}) {
  const { gameId, fixtureId, userId, betId } = props;
  const parts = [
    betId !== undefined && strings.names.bet(betId),
    userId !== undefined && <CustomerLink key="user" userId={userId} betId={betId} />,
    gameId !== undefined && <GameLink key="game" id={gameId} />,
    gameId === undefined && fixtureId !== undefined && <MatchLink key="match" id={fixtureId} />,
  ];
  return (
    <>
      {parts
        .filter(Boolean)
        .flatMap((part) => [" · ", part])
        .slice(1)}
    </>
  );
}
