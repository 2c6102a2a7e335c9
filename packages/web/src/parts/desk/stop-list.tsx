// What keeps the markets of a match from taking bets, and who owns each stop.
import type { Fixture, Game } from "@quorumbook/client";
import { commands } from "../../page/client.ts";
import { strings } from "../../strings/staff.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { marketsOf } from "./match-state.tsx";
import { userName } from "../staff/links.tsx";

type Stop = NonNullable<Game["stops"]>[number];

const words = strings.desk.stops;

/** `The feed openligadb has stopped it. A request waits in the inbox.` */
export function stopsText(stops: readonly Stop[] = []): string {
  return [...new Set(stops.map(causeText))].join(" ");
}

function causeText({ cause, owner = "", requestId, reason }: Stop): string {
  if (cause === "request") return requestId === undefined ? words.proposal(owner) : words.request(requestId);
  if (cause === "feed" || cause === "silentFeed") return words[cause](owner);
  return words[cause] ?? reason ?? "";
}

export function StopList({ fixture }: { fixture: Fixture }) {
  const shown = marketsOf(fixture).map(({ status, stopCause }) => stopCause ?? status);
  const { value } = useAnswer(
    () => commands.call("GET /api/admin/stops", { query: { fixtureId: fixture.id } }),
    [fixture, shown.join()],
  );
  if (!value?.items.length) return null;
  return (
    <ul class="note" data-testid="stops">
      {value.items.map((stop) => (
        <li key={JSON.stringify(stop)}>
          {stop.cause === "staff" && stop.owner !== undefined
            ? words.staffBy(userName(stop.owner))
            : causeText(stop)}
          {(stop.cause === "staff" || stop.cause === "feed") && stop.reason && ` “${stop.reason}”`}{" "}
          <span class="quiet">{words.markets(stop.gameIds.length)}</span>
        </li>
      ))}
    </ul>
  );
}
