// Links to customers, games and matches by id.
import { useEffect } from "preact/hooks";
import { commands, fixtures, games, offer } from "../../client.ts";
import { UserNames } from "../../stores/user-names.ts";
import { strings } from "../../strings/staff.ts";

const names = new UserNames(commands);

export function userName(userId: string): string {
  return names.of(userId) ?? (/^\d+$/.test(userId) ? strings.names.account(userId) : userId);
}

/** @param betId opens this bet on the customer's page */
export function CustomerLink({ userId, betId }: { userId: string; betId?: number | undefined }) {
  return <a href={customerPath(userId, betId)}>{userName(userId)}</a>;
}

export function customerPath(userId: string, betId?: number): string {
  return `/admin/customers/${encodeURIComponent(userId)}${betId === undefined ? "" : `/${betId}`}`;
}

export function GameLink({ id }: { id: number }) {
  const name = games.find(id)?.peek().question;
  useEffect(() => {
    if (name === undefined) void offer.readGame(id);
  }, [id]);
  return <a href={`/admin/games/${id}`}>{name ?? strings.names.game(id)}</a>;
}

export function MatchLink({ id }: { id: number }) {
  const name = fixtures.find(id)?.name;
  useEffect(() => {
    if (name === undefined) void offer.readFixture(id);
  }, [id]);
  return <a href={`/admin/matches/${id}`}>{name ?? strings.names.match(id)}</a>;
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
