import { commands } from "../../page/client.ts";
import { useClubChanges } from "../club/use-club-changes.ts";
import { useAnswer } from "../controls/use-answer.ts";

/** What the feeds would change, such as a result that differs from the one that the organiser has confirmed. */
export function useSourceProposals() {
  const { value, reload } = useAnswer(
    () => commands.call("GET /api/admin/feeds", { query: {} }),
    [useClubChanges()],
  );
  const items = value?.items.flatMap(({ name, proposals = [] }) =>
    proposals.map((proposal) => ({ feed: name, proposal })),
  );
  return { items: items ?? [], reload };
}
