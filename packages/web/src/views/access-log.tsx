import type { AccountDeed } from "@quorumbook/client";
import { commands } from "../page/client.ts";
import type { Cell } from "../audit/csv.ts";
import { formatTimeExact } from "../text/time.ts";
import type { Column } from "../parts/controls/table.tsx";
import { ExportButton } from "../parts/staff/export-button.tsx";
import { customerPath, userName } from "../parts/staff/links.tsx";
import { PagedTable } from "../parts/staff/paged.tsx";
import { isRoom } from "../page/site.ts";
import { isPointsOnly } from "../page/has-rounds.ts";
import { Screen } from "../parts/staff/panel.tsx";
import { strings } from "../strings/staff.ts";

const { columns, accessLog: words } = strings;

const COLUMNS: readonly Column<AccountDeed>[] = [
  { name: columns.what, kind: "title", cell: ({ action }) => words.actions[action] ?? action },
  { name: columns.time, cell: ({ at }) => formatTimeExact(at) },
  {
    name: columns.account,
    cell: ({ user }) => (
      <a href={customerPath(user.id)}>{isRoom.value ? userName(user.id) : user.username}</a>
    ),
  },
  { name: columns.who, cell: ({ actor }) => actor && (isRoom.value ? userName(actor.id) : actor.username) },
  {
    name: words.from,
    kind: "wide",
    cell: ({ device, address }) => [device, address].filter(Boolean).join(", "),
  },
  {
    name: words.details,
    kind: "wide",
    cell: ({ before, after }) =>
      [before, after].flatMap((text) => (text ? inOwnWords(text) : [])).join(" → "),
  },
];

/** A room's guest has never seen their login name. The row has their account's number. */
function withoutGuestLogin(username: string): string {
  return isRoom.value && username.startsWith("guest.") ? "guest" : username;
}

const EXPORTED: Record<string, (entry: AccountDeed) => Cell> = {
  at: (entry) => entry.at,
  action: (entry) => entry.action,
  userId: (entry) => entry.user.id,
  user: (entry) => withoutGuestLogin(entry.user.username),
  actor: (entry) => entry.actor && withoutGuestLogin(entry.actor.username),
  device: (entry) => entry.device,
  address: (entry) => entry.address,
  before: (entry) => entry.before,
  after: (entry) => entry.after,
};

/** A detail may be a role, for which a points club has its own name. */
function inOwnWords(detail: string): string {
  return (isPointsOnly.value && new Map(Object.entries(strings.customers.clubRoles)).get(detail)) || detail;
}

/** Sign-ins, refusals and changes of accounts: of everybody, or of one user. */
export function AccessLogPage({ userId }: { userId: string | undefined }) {
  const read = (cursor: string | null) => commands.accountAudit(cursor, userId);
  return (
    <Screen
      title={userId === undefined ? words.title : words.titleOf(userName(userId))}
      tools={<ExportButton isMain file="access-log.csv" read={read} columns={EXPORTED} />}
    >
      <div class="panel">
        <PagedTable testId="access-log" read={read} columns={COLUMNS} keyOf={(entry) => entry.id} />
      </div>
    </Screen>
  );
}
