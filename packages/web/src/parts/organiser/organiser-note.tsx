import { news } from "../news/news.ts";
import { commands } from "../../page/client.ts";
import { organiser } from "../../strings/organiser.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { useOverdue } from "../overdue/proposals.tsx";
import { useSourceProposals } from "./use-source-proposals.ts";

/** Tells a club's admins what waits for them, whether or not they have asked for messages. */
export function OrganiserNote() {
  const { items } = useOverdue();
  // The bulletin also has races, and the matches of a book that takes no proposals.
  const { value: bulletin } = useAnswer(
    () => commands.call("GET /api/admin/bulletin", { query: {} }),
    [items.length],
  );
  const { value: club } = useAnswer(news.club, []);
  const disputed = useSourceProposals().items.length;
  const { size: count } = new Set([
    ...items.map(({ fixture }) => fixture.id),
    ...(bulletin?.overdue ?? []).map(({ fixtureId }) => fixtureId),
  ]);
  return (
    <>
      {count > 0 && <Note text={organiser.overdue(count)} link={organiser.enter} />}
      {disputed > 0 && <Note text={organiser.source.differs(disputed)} link={organiser.source.compare} />}
      {club?.sending === "held" && (
        <Note text={organiser.held} link={organiser.sending.resume} hash="#settings" />
      )}
    </>
  );
}

function Note({ text, link, hash = "" }: { text: string; link: string; hash?: string }) {
  return (
    <p class="note warn organiser-note" role="status" lang="en">
      {text} <a href={`/admin/club${hash}`}>{link}</a>
    </p>
  );
}
