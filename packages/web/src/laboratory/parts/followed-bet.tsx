// How far one bet has come.
import { Icon } from "../../parts/graphics/icon.tsx";
import type { Ticket } from "../model/bettors.ts";
import { nameOf } from "../model/run.ts";
import { progressOf } from "../model/views.ts";
import { termsOf, titleOf, verdictText } from "../model/words.ts";
import type { Player } from "../player.ts";

export function FollowedBet({ player }: { player: Player }) {
  const { tickets } = player.world.bettors;
  const ticket = tickets[player.followedKey - 1];
  return (
    <section class="lab-panel" data-testid="followed">
      <h2>Follow a bet</h2>
      {ticket === undefined ? (
        <p class="quiet">
          No bets yet. Place one to see it highlighted in yellow and track its progress here.
        </p>
      ) : (
        <>
          <select
            aria-label="Bet to follow"
            value={ticket.order.key}
            onChange={(event) => (player.followed.value = Number(event.currentTarget.value))}
          >
            {tickets.map(({ order }) => (
              <option key={order.key} value={order.key}>
                {`${titleOf(order)}: ${termsOf(order)}, key ${order.key}`}
              </option>
            ))}
          </select>
          <Way player={player} ticket={ticket} />
        </>
      )}
    </section>
  );
}

function Way({ player, ticket: { order, attempts, sentTo, told } }: { player: Player; ticket: Ticket }) {
  const { world } = player;
  const { disks, disksNeeded, isCommitted, isApplied } = progressOf(world, order.key);
  const lastTo =
    sentTo === undefined ? "but no node is reachable" : `${attempts > 1 ? "last " : ""}to ${nameOf(sentTo)}`;
  const stages: [isDone: boolean, name: string, detail: string][] = [
    [sentTo !== undefined, "Sent", attempts > 1 ? `${attempts} times, ${lastTo}` : lastTo],
    [
      disks >= disksNeeded,
      "Stored",
      `on ${disks} of ${world.machines.length} disks (${disksNeeded} needed for a majority)`,
    ],
    [isCommitted, "Committed", isCommitted ? "by the leader" : "not yet"],
    [isApplied, "Applied", isApplied ? "to a book" : "not yet"],
    [
      told !== undefined,
      "Answered",
      told ? verdictText(told.verdict) : "not yet (will retry within a second)",
    ],
  ];
  return (
    <>
      <ol class="way">
        {stages.map(([isDone, name, detail]) => (
          <li key={name} class={isDone ? "done" : undefined}>
            <i>{isDone && <Icon name="check" />}</i>
            <span>
              <b>{name}</b> {detail}
            </span>
          </li>
        ))}
      </ol>
      {world.audit.lost.has(order.key) && (
        <p class="verdict">Lost: this bet was accepted but is missing from a node’s book.</p>
      )}
      {world.audit.doubled.has(order.key) && (
        <p class="verdict">Doubled: the stake was taken more than once.</p>
      )}
      {player.staged.value === undefined && (
        <button
          type="button"
          class="button small"
          onClick={() => player.act({ type: "repeat", key: order.key })}
        >
          Resend with the same key
        </button>
      )}
    </>
  );
}
