import type { UserRow } from "@quorumbook/client";
import { commands } from "../page/client.ts";
import { Day, StateBadge } from "../parts/customers/list-cells.tsx";
import { CustomerLink } from "../parts/staff/links.tsx";
import { PagedTable } from "../parts/staff/paged.tsx";
import { Screen } from "../parts/staff/panel.tsx";
import { people as words } from "../strings/people.ts";
import { strings } from "../strings/staff.ts";

/** Everybody who has a role in the book. */
export function StaffPage() {
  return (
    <Screen title={strings.screens.staff}>
      <div class="panel data-list">
        <PagedTable<UserRow>
          testId="staff"
          read={(cursor) =>
            commands.call("GET /api/auth/users", { query: { staff: "true", ...(cursor && { cursor }) } })
          }
          keyOf={({ id }) => id}
          columns={[
            {
              name: words.name,
              kind: "title",
              cell: ({ id, username }) => <CustomerLink userId={id} text={username} />,
            },
            { name: strings.customers.role, cell: ({ role }) => strings.customers.roles[role] },
            {
              name: words.state,
              cell: ({ disabled }) => <StateBadge state={disabled ? "blocked" : "active"} />,
            },
            { name: words.sorts.opened, cell: ({ createdAt }) => <Day at={createdAt} /> },
            { name: words.work, kind: "wide", cell: ({ role }) => words.works[role] },
            {
              name: strings.accessLog.title,
              kind: "actions",
              cell: ({ id }) => <a href={`/admin/access/${id}`}>{strings.accessLog.title}</a>,
            },
          ]}
        />
      </div>
      <p class="quiet">{words.addStaff}</p>
    </Screen>
  );
}
