// Each node's log and book. Entries of the same index stand below each other, so that differences are seen at once.
import { signal } from "@preact/signals";
import { useState } from "preact/hooks";
import { Icon } from "../../parts/graphics/icon.tsx";
import type { BookView } from "../model/book.ts";
import { ALLOWED } from "../model/machine.ts";
import { ANSWERS, CUSTOMERS, nameOf, type NodeAct } from "../model/run.ts";
import { ENTRY_STATES, type EntryState, type EntryView, type NodeView, viewOf } from "../model/views.ts";
import { ANSWER_NAMES, CUSTOMER_NAMES, termsOf, titleOf } from "../model/words.ts";
import type { Player } from "../player.ts";
import { standingOf } from "./standing.ts";

const MEANINGS: Readonly<Record<EntryState, string>> = {
  writing: "only in memory",
  stored: "on this disk",
  committed: "can never be removed",
  applied: "in this book",
};
const ACT_NAMES: Readonly<Record<NodeAct, string>> = {
  kill: "Kill",
  pause: "Pause",
  resume: "Resume",
  restart: "Restart",
};

const wide = matchMedia("(min-width: 1200px)");
const columns = signal(wide.matches ? 5 : 4);
wide.addEventListener("change", () => (columns.value = wide.matches ? 5 : 4));

export function Lanes({ player }: { player: Player }) {
  const nodes = player.world.machines.map(viewOf);
  /** The first index in sight, once the visitor has leafed back. Otherwise the newest entries are. */
  const [leafed, setLeafed] = useState<number | undefined>(undefined);
  const newest = Math.max(1, ...nodes.map(({ log }) => log.length - columns.value + 1));
  const first = Math.min(leafed ?? newest, newest);
  const indexes = Array.from({ length: columns.value }, (_, offset) => first + offset);
  const leaf = (by: number) => setLeafed(first + by >= newest ? undefined : Math.max(1, first + by));
  return (
    <section class="lanes" aria-label="Logs and books">
      <div class="lane-titles">
        <div class="log" aria-hidden="true">
          {indexes.map((index) => (
            <span key={index}>entry {index}</span>
          ))}
        </div>
        {newest > 1 && (
          <span class="leafing">
            <button
              type="button"
              aria-label="Earlier entries"
              aria-disabled={first === 1}
              onClick={() => leaf(-1)}
            >
              <Icon name="left" />
            </button>
            <button
              type="button"
              aria-label="Later entries"
              aria-disabled={first === newest}
              onClick={() => leaf(1)}
            >
              <Icon name="right" />
            </button>
          </span>
        )}
        <span class="book-title" aria-hidden="true">
          its book
        </span>
      </div>
      {nodes.map((node) => (
        <Lane key={node.place} player={player} node={node} indexes={indexes} />
      ))}
      <ul class="entry-legend">
        {ENTRY_STATES.map((state) => (
          <li key={state}>
            <i data-entry={state} />
            <b>{state}</b> {MEANINGS[state]}
          </li>
        ))}
        <li>
          <b>t1</b> term 1
        </li>
      </ul>
    </section>
  );
}

function Lane({ player, node, indexes }: { player: Player; node: NodeView; indexes: readonly number[] }) {
  const { place, term, votedFor, log, book } = node;
  const name = nameOf(place);
  const { standing, word } = standingOf(node);
  return (
    <div class={`node-lane ${standing}`} data-testid={name}>
      <div class="lane-head">
        <h2>{name}</h2>
        <span class={`standing ${standing}`}>{word}</span>
        <small>
          term {term}
          {votedFor !== null && `, voted for ${votedFor === name ? "itself" : votedFor}`}
        </small>
      </div>
      {player.staged.value === undefined && <NodeButtons player={player} node={node} />}
      <ol class="log" aria-label={`${name}’s log`}>
        {indexes.map((index) => {
          const entry = log[index - 1];
          if (entry === undefined) return <li key={index} class="no-entry" aria-hidden="true" />;
          return <Entry key={`${index} ${entry.term}`} entry={entry} followed={player.followedKey} />;
        })}
      </ol>
      <Book book={book} />
    </div>
  );
}

/** The buttons keep their places in every state, so the focus is never lost. */
function NodeButtons({ player, node: { place, state } }: { player: Player; node: NodeView }) {
  const acts = ["kill", state === "paused" ? "resume" : "pause", "restart"] as const;
  return (
    <div class="node-buttons">
      {acts.map((type, position) => {
        const isAllowed = ALLOWED[state].includes(type);
        return (
          <button
            key={position}
            type="button"
            class={type === "kill" ? "button small danger" : "button small"}
            aria-label={`${ACT_NAMES[type]} ${nameOf(place)}`}
            aria-disabled={!isAllowed}
            onClick={() => isAllowed && player.act({ type, node: place })}
          >
            {ACT_NAMES[type]}
          </button>
        );
      })}
    </div>
  );
}

function Entry({ entry: { order, term, state, verdict }, followed }: { entry: EntryView; followed: number }) {
  const fate = verdict?.isRepeat ? "retry" : verdict?.type === "refused" ? "refused" : state;
  const kind = order === undefined ? " empty" : order.key === followed ? " followed" : "";
  return (
    <li class={`log-entry${kind}`} data-entry={state}>
      <b>{order ? `${titleOf(order)}:` : "New term"}</b> <span>{order ? termsOf(order) : "no bet"}</span>{" "}
      <span class="entry-foot">
        <span>{fate}</span> <span>t{term}</span>
      </span>
    </li>
  );
}

function Book({ book }: { book: BookView | undefined }) {
  if (book === undefined) return <p class="book none">Only its disk remains.</p>;
  const figures = [
    ...ANSWERS.map((answer, position) => [ANSWER_NAMES[answer], book.odds[position]?.toFixed(2) ?? "–"]),
    ...CUSTOMERS.map((customer) => [CUSTOMER_NAMES[customer], book.balances[customer].toFixed(2)]),
  ];
  return (
    <dl class="book">
      {figures.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          {/* A new figure is a new element, which flashes. */}
          <dd key={value}>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
