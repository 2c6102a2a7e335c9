// Nodes in a ring around their bettors. The Cluster page draws the real cluster with it, and the laboratory a simulated one.
import "../../styles/cluster-picture.css";
import { Icon } from "../graphics/icon.tsx";
import type { IconName } from "../graphics/icons.ts";

export type Standing = "leader" | "follower" | "candidate" | "paused" | "down";

export interface RingNode {
  readonly name: string;
  readonly standing: Standing;
  /** Its role or state, in a word. */
  readonly word: string;
  readonly detail?: string | undefined;
  /** The share of its election timer that is left. */
  readonly timer?: number | undefined;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** `faint`: nothing is known of the wire, or one of its ends is away. */
export type WireLook = "open" | "faint" | "cut";

const WIDTH = 400;
const NODE_RADIUS = 42;
const CENTRE_RADIUS = 23;
/** Leaves room for a node's timer and its mark. */
const MARGIN = NODE_RADIUS + 14;
const MARKS: Partial<Record<Standing, IconName>> = { leader: "crown", paused: "pause", down: "close" };

/** Where things are. Place 0 is the bettors in the middle, and the nodes follow clockwise from the top. */
export class RingLayout {
  readonly width = WIDTH;
  readonly height: number;
  readonly #places: readonly Point[];

  constructor(count: number) {
    const [across, down] = count <= 3 ? [166, 134] : [count === 5 ? 152 : 144, 152];
    const around = Array.from({ length: count }, (_, position) => {
      const angle = (2 * Math.PI * position) / count;
      return { x: WIDTH / 2 + across * Math.sin(angle), y: MARGIN + down - down * Math.cos(angle) };
    });
    this.#places = [{ x: WIDTH / 2, y: MARGIN + down }, ...around];
    this.height = Math.max(...this.#places.map(({ y }) => y)) + MARGIN - 4;
  }

  at(place: number): Point {
    return this.#places[place] ?? { x: 0, y: 0 };
  }

  /** A point on a wire. `share` runs from 0 at the rim of `from` to 1 at the rim of `to`, and `aside` moves it to the right. */
  along(from: number, to: number, share: number, aside = 0): Point {
    const [a, b] = [this.at(from), this.at(to)];
    const length = Math.hypot(b.x - a.x, b.y - a.y);
    const [x, y] = [(b.x - a.x) / length, (b.y - a.y) / length];
    const distance = rimOf(from) + share * (length - rimOf(from) - rimOf(to));
    return { x: a.x + x * distance - y * aside, y: a.y + y * distance + x * aside };
  }
}

function rimOf(place: number): number {
  return place === 0 ? CENTRE_RADIUS : NODE_RADIUS + 6;
}

interface RingProps {
  readonly layout: RingLayout;
  readonly nodes: readonly RingNode[];
  readonly wireOf: (from: number, to: number) => WireLook;
}

export function Ring({ layout, nodes, wireOf }: RingProps) {
  const wires = nodes.flatMap((_, last) =>
    Array.from({ length: last + 1 }, (__, from) => [from, last + 1] as const),
  );
  const centre = layout.at(0);
  return (
    <svg
      class="ring"
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      role="img"
      aria-label={nodes.map(({ name, word }) => `${name}: ${word}`).join(", ")}
    >
      {wires.map(([from, to]) => {
        const [a, b] = [layout.along(from, to, 0), layout.along(from, to, 1)];
        return (
          <path
            key={`${from} ${to}`}
            class={`ring-wire ${wireOf(from, to)}`}
            d={`M${a.x} ${a.y}L${b.x} ${b.y}`}
          />
        );
      })}
      <g class="ring-bettors" transform={`translate(${centre.x} ${centre.y})`}>
        <circle r={CENTRE_RADIUS} />
        <g transform="translate(-12.6 -13.6) scale(1.4)">
          <Icon name="people" place={{ x: 0, y: 0 }} />
        </g>
        {nodes.length === 3 && <text y={CENTRE_RADIUS + 17}>bettors</text>}
      </g>
      {nodes.map((node, position) => (
        <Node key={node.name} node={node} at={layout.at(position + 1)} />
      ))}
    </svg>
  );
}

function Node({ node, at }: { node: RingNode; at: Point }) {
  const { name, standing, word, detail, timer } = node;
  const mark = MARKS[standing];
  const top = detail === undefined ? -2 : -9;
  return (
    <g class={`ring-node ${standing}`} transform={`translate(${at.x} ${at.y})`} data-testid={`ring-${name}`}>
      <circle class="body" r={NODE_RADIUS} />
      {timer !== undefined && (
        <circle
          class="timer"
          r={NODE_RADIUS + 5}
          pathLength={1}
          stroke-dasharray={`${timer} 1`}
          transform="rotate(-90)"
        />
      )}
      <text class="name" y={top}>
        {name.length > 9 ? `${name.slice(0, 8)}…` : name}
      </text>
      <text y={top + 16}>{word}</text>
      {detail !== undefined && <text y={top + 31}>{detail}</text>}
      {mark && (
        <g class="mark" transform={`translate(0 ${-NODE_RADIUS})`}>
          <circle r="13" />
          <Icon name={mark} place={{ x: -9, y: -9 }} />
        </g>
      )}
    </g>
  );
}
