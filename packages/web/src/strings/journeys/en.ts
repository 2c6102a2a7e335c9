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
    verify: "We must check who you are before you can deposit, bet or withdraw.",
    declined: "We could not verify your account. Please contact us.",
    waits: "Our staff can see that you are waiting. This page will tell you when it is done.",
    byMail: "You also get a mail if your account has a confirmed address.",
    verified: "Your account is verified.",
    limit: "Before your first deposit, decide how much you want to pay in at most.",
    chooseLimit: "Choose a limit",
    deposit: "Make a deposit, and you can bet as soon as the money has arrived.",
    addMoney: "Add money",
    depositWaits: (amount: string) =>
      `We are waiting for your ${amount}. You can bet as soon as it has arrived.`,
    howToPay: "See how to pay",
    bet: "Your account is ready. Press any odds to put them on your bet slip.",
    findMatch: "Find a match",
    getVerified: "Get verified to bet",
  },
  withdrawal: {
    title: (amount: string) => `Withdrawal of ${amount}`,
    steps: {
      requested: "Requested",
      check: "Our check",
      paid: "Paid",
      returned: "Returned",
    },
    waits:
      "The money is set aside from your balance. We check the request and then pay it, so there is nothing more for you to do.",
    paid: "We have sent the money. Your bank may need some time to show it.",
    returned:
      "We could not pay it, for the reason below. The money is back in your balance, and you can ask again.",
  },
  exclusion: {
    title: "What happens now",
    timeOut: "Time-out",
    selfExclusion: "Self-exclusion",
    steps: {
      stopped: "Betting stopped",
      withdraw: "Your money",
      openBets: "Last results",
      end: "End",
    },
    withdraw: (amount: string) =>
      `You still have ${amount} with us. Below you can see how much of it you can withdraw.`,
    openBets: (amount: string) =>
      `Your open bets of ${amount} are settled as usual, and any winnings go to your balance.`,
    ends: (at: string) =>
      `Betting opens again on ${at}. You can extend that below, but you cannot shorten it.`,
    waitsForReturn: (at: string) =>
      `Betting stays closed even after ${at}, unless you then ask on this page to return.`,
  },
};
