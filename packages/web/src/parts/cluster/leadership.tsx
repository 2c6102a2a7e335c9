import { cluster, serverClock } from "../../page/client.ts";
import { formatClock } from "../../text/time.ts";
import type { Election } from "../../stores/cluster.ts";
import { strings } from "../../strings/staff.ts";

/** Widths are percentages of the band. */
const WIDTH = 100;
const HEIGHT = 28;
const COLOURS = 6;
/** A term narrower than this share of the band has no room for its name on a phone. */
const NAME_WIDTH_MIN = 20;
const percent = (share: number): string => `${share.toFixed(3)}%`;

/** A timeline of the leaders since the page was opened. The list below it has the same facts. */
export function Leadership() {
  const seen = cluster.elections.value.toReversed();
  const [first] = seen;
  if (!first) return null;
  // The clock's tick redraws the band every second. Elections are in the browser's time.
  void serverClock.now.value;
  const now = Math.max(Date.now(), (seen.at(-1)?.at ?? 0) + 1);
  const scale = WIDTH / Math.max(1, now - first.at);
  const nodes = [...(cluster.cluster.value?.nodes ?? [])].map(({ nodeId }) => nodeId);
  return (
    <svg class="leadership" height={HEIGHT} aria-hidden="true">
      {leaderTermsOf(seen, now).map(({ leader, term, from, to }) => {
        const [x, width] = [(from - first.at) * scale, (to - from) * scale];
        if (leader === null) {
          return (
            <rect
              key={from}
              x={percent(x)}
              y="12"
              width={percent(Math.max(0.3, width))}
              height="4"
              class="reign-none"
            />
          );
        }
        const colour = (nodes.indexOf(leader) % COLOURS) + 1;
        return (
          <g key={from}>
            <rect
              x={percent(x)}
              y="1"
              width={percent(Math.max(0.2, width - 0.2))}
              height={HEIGHT - 2}
              rx="4"
              class={`field-${colour}`}
            />
            {width >= NAME_WIDTH_MIN && (
              <text x={percent(x)} dx="10" y="18.5">
                {leader}
              </text>
            )}
            <title>{`${formatClock(from)} ${strings.cluster.term} ${term}: ${leader}`}</title>
          </g>
        );
      })}
    </svg>
  );
}

interface LeaderTerm {
  readonly leader: string | null;
  readonly term: number;
  readonly from: number;
  readonly to: number;
}

/** @param seen elections, the oldest first */
function leaderTermsOf(seen: readonly Election[], now: number): readonly LeaderTerm[] {
  return seen.map(({ at, leader, term }, position) => ({
    leader,
    term,
    from: at,
    to: seen[position + 1]?.at ?? now,
  }));
}
