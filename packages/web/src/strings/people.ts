// The lists of customers and of staff.
import type { Role } from "@quorumbook/client";
import { formatCount } from "../text/number.ts";

export const people = {
  name: "Name",
  state: "Status",
  all: "All",
  states: {
    active: "Active",
    unverified: "Not verified",
    onBreak: "Excluded",
    limited: "Limited",
    inDebt: "In debt",
    blocked: "Blocked",
  },
  sorts: {
    balance: "Balance",
    netDeposits: "Net deposits",
    result: "House P&L",
    lastBet: "Last bet",
    opened: "Joined",
  },
  anyTime: "Any time",
  betWithinDays: (days: number) => (days === 1 ? "In the last 24 hours" : `In the last ${days} days`),
  noBetForDays: (days: number) => (days === 1 ? "Not in the last 24 hours" : `Not in the last ${days} days`),
  nobody: "No customers found.",
  range: (first: number, last: number, total: number) =>
    `${formatCount(first)}–${formatCount(last)} of ${formatCount(total)}`,
  previous: "Previous",
  next: "Next",
  work: "Responsibilities",
  works: {
    admin: "Has full access",
    trader: "Sets prices and enters results",
    cashier: "Confirms payments",
    support: "Handles customer queries",
    operator: "Maintains the servers",
    bettor: "",
  } satisfies Record<Role, string>,
  addStaff:
    "To add a staff member, run quorumbook create-admin NAME --role ROLE on the server. To change someone’s access, select their name.",
} as const;
