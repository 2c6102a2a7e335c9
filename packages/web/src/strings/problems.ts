// Sentences for refusals, and for what became of a bet.

export const problems = {
  /** By the code of the refusal. */
  problems: {
    network_failed: "No connection. Try again in a moment.",
    not_understood: "The server did not answer properly. Try again in a moment.",
    outcome_unknown: "No answer came. Try again with the same details: it will not happen twice.",
    no_leader: "The servers cannot take this right now. Try again in a moment.",
    overloaded: "The servers are busy. Try again in a moment.",
    replica_behind: "The server is catching up. Try again in a moment.",
    archive_unavailable: "Old records cannot be read right now. Try again in a moment.",
    archive_forgotten: "These records were deleted because of their age.",
    unauthenticated: "Please sign in again.",
    invalid_credentials: "User name or password is wrong.",
    username_taken: "This user name is taken.",
    wrong_password: "The current password is wrong.",
    forbidden: "Your account may not do this.",
    excluded: "You are taking a break from betting.",
    betting_closed: "Betting was suspended or closed.",
    odds_changed: "The odds have changed.",
    outcome_not_offered: "This outcome is not offered now.",
    outcome_withdrawn: "This outcome was withdrawn.",
    stake_too_small: "The stake is too small.",
    unknown_seed: "This seed matches no commitment of this draw.",
    reveal_too_late: "It is too late to reveal seeds: the game is void.",
    no_cash_out: "There is no price for this bet now.",
    price_changed: "The price has changed.",
    bet_closed: "This bet is not open any more.",
  },
  refusals: {
    wait: (seconds: number) =>
      `Too many attempts. Wait ${seconds === 1 ? "a second" : `${seconds} seconds`}.`,
    limit: (left: string) => `This is above a limit that you set: ${left} is left of it.`,
    cap: (cap: string) => `The most that you can stake now is ${cap}.`,
    balance: (balance: string) => `Not enough money: your balance is ${balance}.`,
    withdrawable: (balance: string, free: string) =>
      `Not enough money: your balance is ${balance}, of which you can withdraw ${free}.`,
  },
  badAmount: (example: string) => `Enter an amount like ${example}.`,
  settled: {
    won: (name: string, paid: string) => `Won: ${name}. ${paid} paid out.`,
    lost: (name: string) => `Lost: ${name}.`,
    halfLost: (name: string, paid: string) => `Half lost: ${name}. ${paid} returned.`,
    void: (name: string, paid: string) => `Void: ${name}. ${paid} returned.`,
    cashedOut: (name: string, paid: string) => `Cashed out: ${name}. ${paid} paid.`,
    open: (name: string) => `Open again: ${name}.`,
    corrected: "We made a correction.",
    takenBack: (amount: string) => `We took back ${amount}.`,
  },
};
