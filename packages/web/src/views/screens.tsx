// The screens of the console. parts/console/menu-items.ts gives each its place in the menu.
import type { RouteName } from "@quorumbook/client";
import type { ComponentChild } from "preact";
import { AccessLogPage } from "./access-log.tsx";
import { AdminGamePage } from "./admin-game.tsx";
import { ApprovePage } from "./approve.tsx";
import { AuditPage } from "./audit.tsx";
import { CashierPage, CustomerPaymentsPage } from "./cashier.tsx";
import { ClusterPage } from "./cluster.tsx";
import { CustomersPage } from "./customers.tsx";
import { DeskPage } from "./desk.tsx";
import { DeskMatchPage } from "./desk-match.tsx";
import { HousePage } from "./house.tsx";
import { InboxPage } from "./inbox.tsx";
import { InvitationsPage } from "./invitations.tsx";
import { KeysPage } from "./keys.tsx";
import { MonthPage } from "./month.tsx";
import { MultiplesFundPage } from "./multiples-fund.tsx";
import { OrganiserPage } from "./organiser.tsx";
import { ReportsPage } from "./reports.tsx";
import { ReviewsPage } from "./reviews.tsx";
import { SitePage } from "./site.tsx";
import { StaffPage } from "./staff.tsx";
import { TeamsPage } from "./teams.tsx";
import { TodayPage } from "./today.tsx";
import { WinnersPage } from "./winners.tsx";

export interface DeskScreen {
  /** The part of its path after /admin. It is in the menu if `strings.screens` has this name. */
  readonly name: string;
  /** Only those who may call this route get the screen. */
  readonly needs: RouteName;
  /** @param id the number at the end of the path, if there is one */
  readonly page: (id: number | undefined) => ComponentChild;
}

export const SCREENS: readonly DeskScreen[] = [
  {
    name: "matches",
    needs: "GET /api/admin/fixtures",
    page: (id) => (id ? <DeskMatchPage fixtureId={id} /> : <DeskPage />),
  },
  { name: "inbox", needs: "GET /api/admin/inbox", page: () => <InboxPage /> },
  { name: "customers", needs: "GET /api/admin/customers", page: () => <CustomersPage /> },
  { name: "staff", needs: "PATCH /api/auth/users/:id", page: () => <StaffPage /> },
  { name: "cluster", needs: "GET /api/cluster/figures", page: () => <ClusterPage /> },
  { name: "club", needs: "GET /api/auth/news/club", page: () => <OrganiserPage /> },
  {
    name: "games",
    needs: "GET /api/admin/games/:id/exposure",
    page: (id) => (id ? <AdminGamePage gameId={id} /> : <DeskPage key="games" beginsWithGames />),
  },
  { name: "teams", needs: "PATCH /api/teams/:id", page: () => <TeamsPage /> },
  { name: "winners", needs: "GET /api/admin/winners", page: (id) => <WinnersPage userId={id?.toString()} /> },
  { name: "multiples", needs: "POST /api/admin/multiples/fund", page: () => <MultiplesFundPage /> },
  { name: "house", needs: "GET /api/admin/statement", page: () => <HousePage /> },
  {
    name: "payments",
    needs: "POST /api/admin/payments",
    page: (id) => (id ? <CustomerPaymentsPage userId={String(id)} /> : <CashierPage />),
  },
  { name: "reviews", needs: "POST /api/admin/reviews/approve", page: (id) => <ReviewsPage first={id} /> },
  { name: "reports", needs: "GET /api/admin/reports/large-wins", page: () => <ReportsPage /> },
  { name: "month", needs: "GET /api/admin/months/:month", page: () => <MonthPage /> },
  { name: "invitations", needs: "GET /api/auth/invitations", page: () => <InvitationsPage /> },
  { name: "site", needs: "PUT /api/auth/site", page: () => <SitePage /> },
  { name: "keys", needs: "GET /api/auth/keys", page: () => <KeysPage /> },
  { name: "audit", needs: "GET /api/admin/audit", page: () => <AuditPage /> },
  { name: "access", needs: "GET /api/auth/audit", page: (id) => <AccessLogPage userId={id?.toString()} /> },
  { name: "approve", needs: "PUT /api/admin/rules", page: () => <ApprovePage /> },
  { name: "today", needs: "GET /api/admin/today", page: () => <TodayPage /> },
];
