import { commands } from "../../page/client.ts";
import { strings } from "../../strings/staff.ts";
import { Facts } from "../controls/facts.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { ActionButton } from "../staff/action-dialog.tsx";
import { Panel } from "../staff/panel.tsx";
import { readSiteUsers } from "../staff/site-users.ts";

const ROUTE = "PUT /api/site/users/:id";
const words = strings.customers;

/** Whether a site's user is blocked. */
export function SiteAccess({ userId }: { userId: string }) {
  const { value, reload } = useAnswer(() => readSiteUsers([userId]), [userId]);
  const user = value?.items[0];
  if (!user) return null;
  const title = user.blocked ? words.unblock : words.block;
  return (
    <Panel title={words.access}>
      <Facts
        testId="customer-access"
        facts={[[words.signIn, user.blocked ? words.blocked : words.allowed]]}
      />
      <div class="button-row">
        <ActionButton
          key={title}
          title={title}
          action={title}
          route={ROUTE}
          hint={user.blocked ? undefined : words.siteBlockHint}
          reason="none"
          isDangerous={!user.blocked}
          send={() => commands.call(ROUTE, { params: { id: userId }, body: { blocked: !user.blocked } })}
          onDone={reload}
        />
      </div>
    </Panel>
  );
}
