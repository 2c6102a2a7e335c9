// The inbox, and the requests that wait for a second admin.
import { cashier } from "./cashier.ts";
import { counted } from "./counted.ts";

export const inbox = {
  title: "Inbox",
  empty: "Your inbox is empty.",
  more: (count: number) => `${counted(count, "more entry", "more entries")} not shown.`,
  morePayments:
    "More payments are waiting. They appear here as you deal with these, and Payments lists them all.",
  declineAll: {
    of: (name: string, count: number) => `Decline all ${count} from ${name}`,
    action: "Decline all",
    effect: (declined: number, markets: number, withdrawals: number, amount: string) =>
      `This declines ${counted(declined, "entry", "entries")}, reopens ${counted(markets, "market")}, and releases ${counted(withdrawals, "withdrawal")} with a total of ${amount}. Customers can bet with any money that these entries hold.`,
    done: (count: number) => `${counted(count, "entry", "entries")} declined.`,
  },
  changeFrom: (before: string) => `from ${before} to`,
  kinds: { freeze: "Freeze", request: "Request", late: "Late bets", gains: "Winnings", feed: "Feed" },
  total: (count: number) => counted(count, "entry", "entries"),
  age: (minutes: number) => {
    if (minutes < 60) return `${minutes} min`;
    const hours = Math.floor(minutes / 60);
    return hours < 48 ? `${hours} h` : `${Math.floor(hours / 24)} days`;
  },
  ticked: (count: number) => `${count} selected`,
  tickAll: "Select all payments",
  keys: [
    ["J", "down"],
    ["K", "up"],
    ["X", "select"],
    ["Shift X", "select all"],
  ],
  verbs: {
    approve: {
      key: "a",
      text: "Approve",
      noun: "request",
      hint: "Each request will be applied exactly as shown.",
    },
    decline: { key: "d", text: "Decline", noun: "request", hint: "The payments will not be changed." },
    withdraw: { key: "t", text: "Retract", noun: "request", hint: "The payments will not be changed." },
    claim: { key: "l", text: cashier.claim, noun: "withdrawal", hint: cashier.claimHint },
    confirm: {
      key: "c",
      text: cashier.confirm,
      noun: "payment",
      hint: "Only confirm once these exact amounts have been transferred. Enter the bank or provider transaction ID for each.",
    },
    fail: { key: "f", text: cashier.fail, noun: "payment", hint: cashier.failHint },
  },
  batch: {
    title: (verb: string, count: number, noun: string) => `${verb} ${counted(count, noun)}`,
    done: (count: number) => `${counted(count, "payment")} processed.`,
    filed: (count: number) => `${counted(count, "payment")} awaiting admin approval.`,
    decidedMeanwhile:
      "This payment has been claimed or processed since the list was loaded. Close this dialog to see its status.",
  },
  askedBy: (name: string) => `requested by ${name}`,
  filed: "Pending: sent to the inbox for a second admin to approve.",
  withdraw: "Retract",
  ifAlone:
    "If there is no other admin, create one on the server with quorumbook create-admin NAME, or run the book alone with quorumbook guards --second-admin none --here --reason TEXT.",
  takeBack: "Retract request",
  withdrawn: "Request retracted.",
  tooLate: "This request has already been approved or closed.",
  decline: "Decline",
  askAgain: "Resubmit with these figures",
  asked: "Sent to another admin for approval.",
  requestApproval: "Request approval",
  requestBy: (author: string) => `A request by ${author}`,
  largeRequest: (author: string) => `A large request by ${author}`,
  states: {
    open: "Awaiting approval",
    approved: "Approved",
    refused: "Request rejected",
    outdated: "Request expired",
  },
  ends: {
    declined: "Declined",
    expired: "Request expired",
    closed: "Closed while you were away",
    replaced: "Replaced by a colleague's equal request",
  },
  declined: (count: number) =>
    `An admin has declined ${count === 1 ? "your request" : `${count} of your requests`}.`,
  dismiss: "Dismiss",
  replaces: (request: string) => `This replaces your request (${request}), which is awaiting approval.`,
  alsoWaits: (request: string, name: string) =>
    `A request by ${name} is already awaiting approval: ${request}.`,
  notReplaced:
    "Nothing was replaced, because the earlier request has already been approved. Check what applies now.",
  conflict: (request: string, name: string) =>
    `This conflicts with another request, by ${name}: ${request}. Approve only the right one, and decline the other.`,
  notes: {
    own: "Awaiting approval by another admin.",
    changed:
      "Bets, cash-outs or the match have changed since this request was made. Resubmit the request so both admins see the same figures.",
    byKey:
      "Requested with an API key. One admin must resubmit it in their own name, and another must approve it.",
    tooLarge: "This request is too large for the inbox. To approve it, ask its author for the link.",
    outdated: "This request has expired because the match has changed.",
    refused: (why: string) => `This request was rejected: ${why}`,
  },
  partlyDone: (count: number) => `${counted(count, "item")} in this request could not be applied.`,
  results: (count: number) => `${counted(count, "result")} proposed by feeds`,
  settleAll: (count: number) => `Settle all ${count}`,
  late: (team: string) => `Bets placed after ${team} scored, before the goal was reported`,
  foreseen: (team: string) => `Bets placed just before ${team} scored`,
  favoured: {
    large: "had large bets or cash-outs that benefited from the goal.",
    recurring: "has backed a team just before it scored at least four times recently.",
  },
  foreseenHint:
    "They may have seen a penalty or the goal itself ahead of a slow feed. Open a customer's account to restrict them or void only their bets. The button below voids everyone's bets in that period.",
  foreseenReason: "Placed when a goal was imminent, before it was reported",
  lateCard: (team: string) => `Bets placed after a red card for ${team}, before it was reported`,
  lateCardReason: "Placed after a red card, before it was reported",
  incident: (team: string, redCard?: boolean) => (redCard ? `a red card for ${team}` : `a goal for ${team}`),
  takenBack: (incident: string) => `Bets priced before ${incident} was overturned`,
  returned: (incident: string) => `Bets priced while ${incident} was missing from the live score`,
  reversalHint:
    "Check the actual score first, as feeds can be briefly wrong. The button below voids all bets and cash-outs in that period, whichever side they favour.",
  reversalReason: "Priced on a score or red card that was later corrected",
  moreSlices: "Only the earliest are shown. All others in this period will also be voided.",
  voidLate: "Void bets",
  lateReason: "Placed after a goal, before it was reported",
  pass: "Let bets stand",
  gains: {
    title: (sum: string) => `Customers won ${sum} at prices that one staff member could have set alone`,
    waiting: (sum: string) => `${sum} of this cannot be staked or withdrawn until you approve it.`,
    early:
      "Nothing is on hold yet. Unless you approve these winnings, anything above the default limit will be held.",
    hint: "To reject winnings, open the bet and void it or its cash-out.",
    cashOut: (gain: string, stake: string) => `made ${gain} by cashing out a stake of ${stake}`,
    win: (gain: string, stake: string) => `won ${gain} from a stake of ${stake}`,
    movedOdds: (odds: number, usual: number) =>
      `took odds of ${odds.toFixed(2)} on a selection also priced at ${usual.toFixed(2)}`,
    streak: (profit: string) => `after a profit of ${profit} in seven days`,
    earlier: (count: number) => `including ${counted(count, "earlier win")}`,
    pricedBy: (names: string) => `priced by ${names}`,
    waits: "on hold",
    approve: "Approve",
    approveAll: (count: number) => `Approve all for ${counted(count, "customer")}`,
  },
  freeze: {
    title: (time: string) => `Frozen since ${time}`,
    advice: "Ask your server operator to run “quorumbook check”, which explains what to do next.",
    release: "Unfreeze",
    hint: "Only unfreeze after an upgrade has fixed the bug. Otherwise the error will recur and trigger another freeze.",
    released: "Freeze lifted.",
  },
} as const;
