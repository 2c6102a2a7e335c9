// The inbox, and the requests that wait for a second admin.
import { cashier } from "./cashier.ts";
import { counted } from "./counted.ts";

export const inbox = {
  title: "Inbox",
  empty: "Nothing waits for you.",
  more: (count: number) => `${counted(count, "more entry", "more entries")} will follow.`,
  columns: {
    kind: "Entry",
    subject: "Customer",
    amount: "Amount",
    note: "Details",
    since: "Age",
    actions: "Actions",
  },
  kinds: { freeze: "Freeze", request: "Approval", late: "Late bets", gains: "Gains", feed: "Feed" },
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
    ["Shift X", "all"],
  ],
  verbs: {
    approve: {
      key: "a",
      text: "Approve",
      noun: "request",
      hint: "Each request is carried out as it stands here.",
    },
    decline: { key: "d", text: "Decline", noun: "request", hint: "The payments stay as they are." },
    withdraw: { key: "t", text: "Take back", noun: "request", hint: "The payments stay as they are." },
    claim: { key: "l", text: cashier.claim, noun: "withdrawal", hint: cashier.claimHint },
    confirm: {
      key: "c",
      text: cashier.confirm,
      noun: "payment",
      hint: "Confirm only when exactly this money has moved. Enter the bank's or provider's id of each transfer.",
    },
    fail: { key: "f", text: cashier.fail, noun: "payment", hint: cashier.failHint },
  },
  batch: {
    title: (verb: string, count: number, noun: string) => `${verb} ${counted(count, noun)}`,
    done: (count: number) => `Done for ${counted(count, "payment")}.`,
    filed: (count: number) => `An admin must still approve ${counted(count, "payment")}.`,
    decidedMeanwhile:
      "This payment has been claimed or decided since it was listed. Reload the page to see it.",
  },
  askedBy: (name: string) => `asked by ${name}`,
  otherAmount: (amount: string) => `The customer asked for ${amount}.`,
  filed: "Not done yet: it waits in the inbox for a second admin.",
  withdraw: "Withdraw",
  takeBack: "Take the request back",
  withdrawn: "The request is withdrawn.",
  tooLate: "The request was approved or has ended already.",
  decline: "Decline",
  askAgain: "Ask with these figures",
  asked: "It now waits for another admin.",
  notes: {
    own: "It waits for another admin.",
    changed:
      "The bets have changed since this was asked. Two admins must see the same figures, so ask again.",
    byKey:
      "A program has asked for this. One admin must ask for it in their own name, and another approves it.",
    outdated: "This request has ended, because its match has changed.",
    refused: (why: string) => `The book has refused this request: ${why}`,
  },
  wouldRefuse: (count: number) => `The book would refuse ${counted(count, "result")} of this.`,
  partlyDone: (count: number) => `The book has refused ${counted(count, "item")} of this request.`,
  balanceNow: (balance: string) => `has a balance of ${balance}.`,
  oddsNow: (odds: string) => `The odds are now ${odds}.`,
  stakedNow: (staked: string) => `Singles have staked ${staked} on it.`,
  results: (count: number) => `The feeds propose ${counted(count, "result")}`,
  settleAll: (count: number) => `Settle all ${count}`,
  late: (team: string) => `Bets between a goal of ${team} and its report`,
  foreseen: (team: string) => `Bets just before a goal of ${team}`,
  favoured: {
    large: "had large bets or cash-outs that the goal favoured.",
    recurring: "has been right just before at least four goals lately.",
  },
  foreseenHint:
    "They may have seen a penalty, or the goal itself before a slow feed. Open a customer to void only their bets, or to limit them. The button below voids everybody's bets of those seconds.",
  foreseenReason: "Placed when a goal could be foreseen, before the book knew of it",
  lateCard: (team: string) => `Bets between a red card for ${team} and its report`,
  lateCardReason: "Placed after a red card, before the book knew of it",
  incident: (team: string, redCard?: boolean) => (redCard ? `a red card for ${team}` : `a goal for ${team}`),
  takenBack: (incident: string) => `Bets priced before ${incident} was taken back`,
  returned: (incident: string) => `Bets priced while ${incident} was missing`,
  reversalHint:
    "Check the real score first, because a feed can flicker. The button voids all bets and cash-outs of that time, whichever side they favour.",
  reversalReason: "Priced at a score or a red card that was later corrected",
  moreSlices: "These are only the earliest. All later ones of that time are voided too.",
  voidLate: "Void them",
  lateReason: "Placed after a goal, before the book knew of it",
  pass: "Let them stand",
  gains: {
    title: (sum: string) => `Customers have gained ${sum} at prices that one person could have set`,
    waiting: (sum: string) => `${sum} of that cannot be staked or withdrawn until you approve it.`,
    early: "Nobody waits yet. Gains beyond the default limit will wait, unless you approve these.",
    hint: "To refuse a gain, open its bet and void it or its cash-out.",
    cashOut: (gain: string, stake: string) => `gained ${gain} on ${stake} by a cash-out`,
    win: (gain: string, stake: string) => `won ${gain} on ${stake}`,
    movedOdds: (odds: number, usual: number) =>
      `took odds of ${odds.toFixed(2)} that also stood at ${usual.toFixed(2)}`,
    streak: (profit: string) => `after a profit of ${profit} in seven days`,
    earlier: (count: number) => `with ${counted(count, "earlier gain")}`,
    pricedBy: (names: string) => `priced by ${names}`,
    waits: "waits",
    approve: "Approve",
    approveAll: (count: number) => `Approve all for ${counted(count, "customer")}`,
  },
  freeze: {
    title: (time: string) => `Frozen since ${time}`,
    advice: "Ask whoever runs the servers to run quorumbook check, which says what to do.",
    release: "Release",
    hint: "Release it after an upgrade has mended the bug. Until then, it would fail and be frozen again.",
    released: "The freeze is released.",
  },
} as const;
