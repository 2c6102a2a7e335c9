// The lists of customers and of staff.
import type { Role } from "@quorumbook/client";
import { formatCount } from "../text/number.ts";

export const people = {
  name: "Name",
  state: "State",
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
    result: "House's result",
    lastBet: "Last bet",
    opened: "Joined",
  },
  anyTime: "Any time",
  betWithinDays: (days: number) => (days === 1 ? "Within a day" : `Within ${days} days`),
  noBetForDays: (days: number) => (days === 1 ? "None for a day" : `None for ${days} days`),
  nobody: "Nobody is in this list.",
  range: (first: number, last: number, total: number) =>
    `${formatCount(first)}–${formatCount(last)} of ${formatCount(total)}`,
  previous: "Previous",
  next: "Next",
  work: "Work",
  works: {
    admin: "Runs the whole book",
    trader: "Sets prices and enters results",
    cashier: "Confirms payments",
    support: "Answers customers",
    operator: "Looks after the servers",
    bettor: "",
  } satisfies Record<Role, string>,
  addStaff:
    "To add somebody, run quorumbook create-admin NAME --role ROLE on the server. Open a name to change their access.",
} as const;
