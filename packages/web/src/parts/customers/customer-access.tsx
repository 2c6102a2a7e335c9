import type { Role, RouteAnswer } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, notices, session } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { formatTime } from "../../text/time.ts";
import { may, rights } from "../../page/may.ts";
import { competitions } from "../../strings/competitions.ts";
import { owner } from "../../strings/owner.ts";
import { strings } from "../../strings/staff.ts";
import { isPointsOnly } from "../../page/has-rounds.ts";
import { Facts } from "../controls/facts.tsx";
import { Checkbox, Choice } from "../controls/field.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useFeedAccounts } from "../organiser/feed-accounts.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";
import { CopyField } from "../staff/copy-field.tsx";
import { EditButton } from "../staff/edit-dialog.tsx";
import { Panel } from "../staff/panel.tsx";
import { UsedInvitations } from "./used-invitations.tsx";

const words = strings.customers;

/** A user's role, and whether the user can sign in. */
export function CustomerAccess({ userId, revision }: { userId: string; revision: string }) {
  const { value, reload } = useAnswer(() => commands.usersById([userId]), []);
  const user = value?.items[0];
  const { value: person } = useAnswer(
    () => commands.call("GET /api/auth/users/:id/person", { params: { id: userId } }),
    [revision],
  );
  const [link, setLink] = useState<{ url: string; expiresAt: string }>();
  const isFeed = useFeedAccounts()?.some(({ id }) => id === userId) === true;
  if (!user) return null;
  const mayChange = may("PATCH /api/auth/users/:id");
  const isOwn = userId === session.user.value?.id;
  // Where actions need two admins, one of them neither removes another nor lets anybody into such a role.
  const serverRoles = rights.value?.ofServer.serverRoles ?? [];
  // A points club has no work for the other roles.
  const roles: Readonly<Record<string, string>> = isPointsOnly.value
    ? { [user.role]: words.roles[user.role], ...words.clubRoles }
    : words.roles;
  const isServers = serverRoles.includes(user.role);
  const isChangeable = !isOwn && !(isServers && (user.role === "admin" || user.disabled));
  return (
    <Panel
      title={words.access}
      tools={may("GET /api/auth/audit") && <a href={`/admin/access/${userId}`}>{strings.accessLog.title}</a>}
    >
      <Facts
        testId="customer-access"
        facts={[
          [words.role, isFeed ? competitions.account.label : roles[user.role]!],
          ...(person ? [[words.email, person.email ?? words.noEmail] as const] : []),
          [words.signIn, user.disabled ? words.blocked : words.allowed],
          ...(person ? loginFacts(person.logins) : []),
        ]}
      />
      {link && (
        <CopyField
          label={owner.resetLink.link(user.username, formatTime(link.expiresAt))}
          text={new URL(link.url, location.origin).href}
        />
      )}
      {user.disabled && may("POST /api/auth/invitations") && <UsedInvitations userId={userId} />}
      <div class="button-row">
        {may("POST /api/auth/users/:id/reset-link") &&
          !user.disabled &&
          !isFeed &&
          (mayChange || user.role === "bettor") && (
            <ActionButton
              title={owner.resetLink.create}
              action={owner.resetLink.create}
              hint={owner.resetLink.hint}
              reason="none"
              send={() => commands.doors.resetLink(userId)}
              onDone={(made) => setLink(made)}
            />
          )}
        {mayChange && isChangeable && (
          <EditButton
            title={words.changeAccess}
            hint={isFeed ? undefined : words.accessHint}
            reason="none"
            onDone={reload}
            shown={user}
            read={(form) => ({ role: formText(form, "role") as Role, disabled: form.has("disabled") })}
            save={(body) => commands.call("PATCH /api/auth/users/:id", { params: { id: userId }, body })}
          >
            {isFeed && <p class="note warn">{competitions.account.warning}</p>}
            <Choice
              name="role"
              label={words.role}
              choices={roles}
              without={serverRoles.filter((role) => role !== user.role)}
              initial={user.role}
            />
            <Checkbox name="disabled" label={words.block} initial={user.disabled} />
          </EditButton>
        )}
        {may("DELETE /api/auth/users/:id/second-factors") && !isOwn && !isServers && !isFeed && (
          <ActionButton
            title={words.resetPasskeys}
            action={words.resetPasskeys}
            hint={words.resetHint}
            reason="none"
            isDangerous
            send={() => commands.resetSecondFactors(userId)}
            onDone={() => notices.show("good", words.passkeysReset)}
          />
        )}
      </div>
      {serverRoles.length > 0 && <p class="quiet">{words.onTheServer}</p>}
    </Panel>
  );
}

function loginFacts(logins: RouteAnswer<"GET /api/auth/users/:id/person">["logins"]) {
  const { lastAt, failed, failedAt, secondFactorAskedAt: askedAt, retryAfter } = logins;
  const facts: (readonly [string, string])[] = [];
  if (lastAt !== null) facts.push([words.logins.last, formatTime(lastAt)]);
  facts.push([
    words.logins.failed,
    failedAt === null ? words.logins.none : words.logins.count(failed, formatTime(failedAt)),
  ]);
  if (askedAt !== null) facts.push([words.logins.noPasskey, formatTime(askedAt)]);
  if (retryAfter > 0) facts.push([words.logins.locked, words.logins.wait(retryAfter)]);
  return facts;
}
