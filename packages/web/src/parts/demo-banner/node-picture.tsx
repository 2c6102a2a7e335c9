// Bets flow to the leader, and each node's copy of them grows next to it. A kill leaves a mark and a hole.
import type { DemoNode, DemoState } from "@quorumbook/client";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { type Column, hindranceOf, type LogPicture } from "../../stores/log-picture.ts";
import { strings } from "../../strings/strings.ts";
import { Icon } from "../graphics/icon.tsx";
import type { IconName } from "../graphics/icons.ts";

/** Pixels: where the wires and the nodes begin, a node's size, and the distance of lanes and of columns. */
const SIZES = {
  small: { from: 32, left: 62, width: 140, height: 26, lane: 32, step: 8, pad: 6 },
  large: { from: 58, left: 140, width: 160, height: 32, lane: 42, step: 15, pad: 11 },
};
const SMALL_BELOW = 560;
/** The labels stand above the lanes. */
const TOP = 18;
const CAPTION_WIDTH = 170;

type Sizes = typeof SIZES.small;
type Role = keyof typeof strings.strip.roles;

const ICON_OF: Partial<Record<Role, IconName>> = {
  leader: "crown",
  down: "close",
  removed: "close",
  paused: "pause",
};

export function NodePicture({ state, log }: { state: DemoState; log: LogPicture }) {
  const words = strings.strip;
  const { box, width } = useWidth();
  const isSmall = width < SMALL_BELOW;
  const sizes = SIZES[isSmall ? "small" : "large"];
  const { from, left, lane, step, height, pad } = sizes;
  const nodes = state.nodes.map((node, position) => ({
    name: node.name,
    role: roleOf(node, hindranceOf(state) !== undefined),
    y: TOP + position * lane + height / 2,
  }));
  // Nothing is known of the book of a node that has not answered since the page was opened.
  const reporting = nodes.filter(({ name }) => name in log.reached);
  const middle = TOP + ((nodes.length - 1) * lane + height) / 2;
  const bottom = 2 * middle - TOP;
  const wire = (y: number) =>
    `M${from} ${middle}C${(from + left) / 2} ${middle} ${(from + left) / 2} ${y} ${left} ${y}`;
  const start = left + sizes.width + pad;
  const columns = log.columns.slice(0, Math.max(0, Math.floor((width - start + 3) / step)));
  const lastKill = columns.findIndex((column) => "since" in column);
  const hasCaption =
    !isSmall && columns.length > 0 && (lastKill < 0 || (columns.length - lastKill) * step > 280);
  const drawColumn = (column: Column, age: number) => {
    const x = start + age * step;
    if ("since" in column) {
      const at = x + (step - 4) / 2;
      const pause = Math.round(column.ms ?? 0);
      return (
        <g key={`pause ${column.since}`}>
          <path class="gap" d={`M${at} ${TOP + 1}V${bottom}`} />
          {age === lastKill && column.ms !== null && (
            <text class="gap-label" x={Math.min(at, width - (isSmall ? 30 : 90))} y="11" text-anchor="middle">
              {isSmall ? `${pause} ms` : words.newLeader(pause)}
            </text>
          )}
        </g>
      );
    }
    return (
      <g key={column.bets}>
        {reporting.map(({ name, y }) => (
          <rect
            key={name}
            class={
              (log.reached[name] ?? 0) < column.bets
                ? "entry missed"
                : column.leader === name
                  ? "entry led"
                  : "entry"
            }
            x={x}
            y={y - height * 0.3}
            width={step - (isSmall ? 3 : 4)}
            height={height * 0.6}
            rx={isSmall ? 1.5 : 3}
          />
        ))}
      </g>
    );
  };
  return (
    <svg
      ref={box}
      class="demo-picture"
      height={bottom + 2}
      role="img"
      aria-label={nodes.map(({ name, role }) => `${name}: ${words.roles[role]}`).join(", ")}
    >
      {nodes.map(({ name, y }) => (
        <path key={name} class="wire" d={wire(y)} />
      ))}
      {state.load.running &&
        nodes.map(({ name, role, y }) => role === "leader" && <path key={name} class="flow" d={wire(y)} />)}
      <g
        transform={
          isSmall ? `translate(2 ${middle - 14}) scale(1.5)` : `translate(16 ${middle - 18}) scale(2)`
        }
      >
        <Icon name="people" place={{ x: 0, y: 0 }} />
      </g>
      <text x={isSmall ? 0 : 34} y={middle + (isSmall ? 26 : 32)} text-anchor={isSmall ? "start" : "middle"}>
        {words.bets}
      </text>
      {hasCaption && (
        <text x={Math.max(start + CAPTION_WIDTH, start + columns.length * step - 4)} y="11" text-anchor="end">
          {words.copies}
        </text>
      )}
      {nodes.map((node) => (
        <NodeBox key={node.name} {...node} sizes={sizes} />
      ))}
      {columns.map(drawColumn)}
    </svg>
  );
}

function NodeBox({ name, role, y, sizes }: { name: string; role: Role; y: number; sizes: Sizes }) {
  const { left, width, height, pad } = sizes;
  return (
    <g class={`strip-node ${role}`} data-testid={`strip-${name}`}>
      <rect x={left} y={y - height / 2} width={width} height={height} rx="8" />
      <Icon name={ICON_OF[role] ?? "server"} place={{ x: left + pad, y: y - 9 }} />
      <text class="name" x={left + pad + 23} y={y + 4.5}>
        {name}
      </text>
      <text x={left + width - pad} y={y + 4.5} text-anchor="end">
        {strings.strip.roles[role]}
      </text>
    </g>
  );
}

function roleOf({ state, role, isStarting, isRemoved }: DemoNode, isStuck: boolean): Role {
  if (isRemoved) return "removed";
  if (state !== "up") return state === "paused" ? "paused" : "down";
  if (role === "unknown") return isStarting ? "starts" : "silent";
  if (isStuck || role === "candidate") return "waits";
  return role === "leader" ? "leader" : "follows";
}

function useWidth() {
  const box = useRef<SVGSVGElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const measure = (): void => setWidth(box.current?.clientWidth ?? 0);
    measure();
    addEventListener("resize", measure);
    return () => removeEventListener("resize", measure);
  }, []);
  return { box, width };
}
