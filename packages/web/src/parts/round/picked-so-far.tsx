import { commands } from "../../client.ts";
import { words } from "../../strings/round.ts";
import { listMembers } from "../club/member-name.ts";
import { useClubChanges } from "../club/use-club-changes.ts";
import { useAnswer } from "../controls/use-answer.ts";

const NAMES_MAX = 12;

/** Names the other members who have a pick in a coming round, so that the chat can remind the rest. */
export function PickedSoFar({ round }: { round: string }) {
  const { value } = useAnswer(
    () => commands.call("GET /api/points/grid", { query: { round, limit: NAMES_MAX } }),
    [round, useClubChanges()],
  );
  if (!value) return null;
  const { items, own, members } = value;
  const others = items.map(({ userId }) => userId).filter((id) => id !== own.userId);
  if (others.length === 0) return null;
  const all = own.cells.some(Boolean) ? members - 1 : members;
  return <p class="card picked-so-far">{words.pickedSoFar(listMembers(others, all))}</p>;
}
