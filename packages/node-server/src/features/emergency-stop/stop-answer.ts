// The emergency stop as staff see it.
import { timeToWire } from "../../contract/times.ts";
import type { Identity } from "../../security/identity.ts";
import type { SiteServices } from "../../services/site-services.ts";
import { type EmergencyStopAnswer, NAMED_EXCEPTIONS_MAX } from "./contract.ts";
import { mayEnd } from "./may-end.ts";

export function emergencyStopAnswer(
  { emergencyStop, machine: { book } }: SiteServices,
  identity: Identity,
): EmergencyStopAnswer | undefined {
  const { pulledAt, reason } = emergencyStop;
  if (pulledAt === undefined) return undefined;
  const { fixtureIds = [], gameIds = [] } = book.stops.emergency()?.except ?? {};
  const inMemory = (subject: Parameters<typeof book.archive.gamesAtRest>[0]): boolean =>
    book.archive.gamesAtRest(subject).length === 0;
  const matches = fixtureIds
    .slice(-NAMED_EXCEPTIONS_MAX)
    .filter((fixtureId) => inMemory({ fixtureId }))
    .map((fixtureId) => ({ fixtureId, name: book.fixture(fixtureId)?.name ?? "" }));
  const markets = gameIds
    .slice(-NAMED_EXCEPTIONS_MAX)
    .filter((gameId) => inMemory({ gameId }))
    .map((gameId) => ({ gameId, name: book.game(gameId)?.question ?? "" }));
  return {
    since: timeToWire(pulledAt),
    reason,
    mayEnd: mayEnd(emergencyStop, identity),
    exceptions: [...matches, ...markets],
    exceptionCount: fixtureIds.length + gameIds.length,
  };
}
