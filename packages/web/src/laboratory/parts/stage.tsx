// The ring, with the messages on their way, a handle on each wire, and the counts.
import { useMemo } from "preact/hooks";
import { Ring, RingLayout, type WireLook } from "../../parts/cluster-picture/ring.tsx";
import { Icon } from "../../parts/graphics/icon.tsx";
import { type Flight, wiresOf } from "../model/network.ts";
import { BETTORS, nameOf, type Place } from "../model/run.ts";
import { viewOf } from "../model/views.ts";
import type { Player } from "../player.ts";
import { standingOf } from "./standing.ts";

export function Stage({ player }: { player: Player }) {
  const { machines, network, journal } = player.world;
  // Reading the hash also draws the ring again for each millisecond, as its timers need.
  const { hash } = player;
  const layout = useMemo(() => new RingLayout(machines.length), [machines.length]);
  const nodes = machines.map(viewOf).map((node) => ({
    ...standingOf(node),
    name: nameOf(node.place),
    detail: `term ${node.term}`,
    timer: node.timer,
  }));
  const isAway = (place: Place) => nodes[place - 1]?.standing === "down";
  const wireOf = (from: Place, to: Place): WireLook =>
    network.isCut(from, to) ? "cut" : from === BETTORS || isAway(from) || isAway(to) ? "faint" : "open";
  return (
    <section class="ring-ground" aria-label="The cluster">
      <Counts player={player} />
      <div class="stage" data-hash={hash}>
        <Ring layout={layout} nodes={nodes} wireOf={wireOf} />
        <WireHandles player={player} layout={layout} />
        <Flights player={player} layout={layout} />
      </div>
      <p class="stage-note" aria-live={player.isPlaying.value || player.staged.value ? "off" : "polite"}>
        {journal.notes.at(-1)?.text}
      </p>
    </section>
  );
}

function Counts({ player }: { player: Player }) {
  const { counts } = player.world;
  return (
    <dl class="stage-counts">
      {(["accepted", "lost", "doubled"] as const).map((name) => (
        <div key={name} class={name === "accepted" ? undefined : counts[name] === 0 ? "safe" : "broken"}>
          <dt>{name}</dt>
          <dd data-testid={name}>{counts[name]}</dd>
        </div>
      ))}
    </dl>
  );
}

/** In a story, only the cuts are shown. */
function WireHandles({ player, layout }: { player: Player; layout: RingLayout }) {
  const { network, machines } = player.world;
  const isFree = player.staged.value === undefined;
  return (
    <>
      {wiresOf(machines.length).map(([from, to]) => {
        const isCut = network.isCut(from, to);
        if (!isFree && !isCut) return null;
        // With five nodes, another wire crosses each of the bettors' wires near its middle.
        const { x, y } = layout.along(from, to, from === BETTORS && machines.length > 3 ? 0.86 : 0.5);
        return (
          <button
            key={`${from} ${to}`}
            type="button"
            class={isCut ? "wire-handle cut-off" : "wire-handle"}
            style={{ left: `${(100 * x) / layout.width}%`, top: `${(100 * y) / layout.height}%` }}
            aria-label={`${isCut ? "Reconnect" : "Cut"} the wire between ${nameOf(from)} and ${nameOf(to)}`}
            title={isCut ? "Reconnect this wire" : "Cut this wire"}
            onClick={() => player.act({ type: isCut ? "mend" : "cut", from, to })}
          >
            <Icon name="scissors" />
          </button>
        );
      })}
    </>
  );
}

/** Only this part is drawn for every frame. */
function Flights({ player, layout }: { player: Player; layout: RingLayout }) {
  const flights = [...player.world.network.flights];
  const [time, followed] = [player.time.value, player.followedKey];
  const draw = ({ id, from, to, sentAt, arrivesAt, kind, label, keys }: Flight) => {
    const { x, y } = layout.along(from, to, (time - sentAt) / (arrivesAt - sentAt), kind === "beat" ? 5 : 9);
    const width = 14 + 6.4 * label.length;
    const isOther = keys !== undefined && !keys.includes(followed);
    return (
      <g key={id} class={`flight ${kind}${isOther ? " other" : ""}`} transform={`translate(${x} ${y})`}>
        {kind === "beat" ? (
          <circle r="3.5" />
        ) : (
          <rect x={-width / 2} y="-10" width={width} height="20" rx="10" />
        )}
        {kind !== "beat" && <text y="4.2">{label}</text>}
      </g>
    );
  };
  return (
    <svg class="ring flights" viewBox={`0 0 ${layout.width} ${layout.height}`} aria-hidden="true">
      {flights.filter(({ kind }) => kind === "beat").map(draw)}
      {flights.filter(({ kind }) => kind !== "beat").map(draw)}
    </svg>
  );
}
