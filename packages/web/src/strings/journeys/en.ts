export const en = {
  done: "done",
  start: {
    title: "Getting started",
    steps: {
      signUp: "Sign up",
      verify: "Identity",
      limit: "Limit",
      deposit: "Deposit",
      bet: "First bet",
    },
    verify: "We need to verify your identity before you can deposit, bet or withdraw.",
    declined: "We could not verify your account. Please contact us.",
    waits: "Your verification is pending. This page will update when it is complete.",
    byMail: "We will also email you if you have confirmed your email address.",
    verified: "Your account is verified.",
    limit: "Before your first deposit, choose a deposit limit.",
    chooseLimit: "Choose a limit",
    deposit: "Make a deposit. You can bet as soon as the funds arrive.",
    addMoney: "Add funds",
    depositWaits: (amount: string) =>
      `Your deposit of ${amount} is pending. You can bet as soon as it arrives.`,
    howToPay: "See how to pay",
    bet: "Your account is ready. Choose any price to add that selection to your bet slip.",
    findMatch: "Find a match",
    getVerified: "Get verified to bet",
  },
  withdrawal: {
    title: (amount: string) => `Withdrawal of ${amount}`,
    steps: {
      requested: "Requested",
      check: "Review",
      paid: "Paid",
      returned: "Returned",
    },
    waits:
      "The amount has been deducted from your balance and will be paid after our review. No further action is needed.",
    paid: "Your withdrawal has been sent. It may take some time to reach your bank account.",
    returned:
      "We could not process this withdrawal. The reason is shown below. The funds are back in your balance, and you can try again.",
  },
  exclusion: {
    title: "What happens next",
    timeOut: "Time-out",
    selfExclusion: "Self-exclusion",
    steps: {
      stopped: "Betting stopped",
      withdraw: "Your funds",
      openBets: "Bets settled",
      end: "End date",
    },
    withdraw: (amount: string) =>
      `You still have ${amount} in your account. Your withdrawable balance is shown below.`,
    openBets: (amount: string) =>
      `Your open bets (${amount} staked) will be settled as usual, and any winnings added to your balance.`,
    ends: (at: string) =>
      `You can bet again from ${at}. You can extend this period below, but you cannot shorten it.`,
    waitsForReturn: (at: string) =>
      `Your exclusion will not end automatically. From ${at}, you can ask to end it on this page.`,
  },
};
