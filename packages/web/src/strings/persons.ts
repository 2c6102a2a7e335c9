// What staff read about a customer's breaks and other accounts.
export const persons = {
  title: "Exclusions and other accounts",
  noBreak: "No exclusion holds.",
  sources: {
    own: "Self-exclusion or time-out",
    staff: "Exclusion set by staff",
    register: "Exclusion from a register",
  },
  until: (time: string) => `until ${time}`,
  waits: ", and then until the customer ends it",
  on: ", on the account ",
  setBreak: "Set an exclusion",
  setHint: "It holds for all accounts of this person. It can be lengthened, but only two admins can lift it.",
  end: "End of the exclusion",
  lift: "Lift",
  liftBreak: "Lift an exclusion",
  liftHint:
    "Do this only if the exclusion was set by mistake. An exclusion that the customer asked for must run.",
  keepUntil: "Only shorten it to (optional)",
  noAccounts: "No other account is linked.",
  linked: "Same person",
  notLinked: "Not linked",
  shares: {
    address: "confirmed the same address",
    identity: "used the same outside login",
    reference: "has the same reference",
    olderAddress: "has the same address, from an older confirmation",
  },
  link: "Link",
  linkAccounts: "Link two accounts",
  linkHint: "Their exclusions and their lowest limits then hold for both. Only two admins can part them.",
  part: "Part this account",
  partHint:
    "Do this if different people share a mailbox. Each account keeps the exclusions that were set on it.",
  together: (name: string) => `${name} belongs to the same person as this account`,
  reference: "Reference",
  hasReference: "Set",
  noReference: "Not set",
  setReference: "Set the reference",
  referenceHint:
    "Enter what names this person in your records, such as a national number. Accounts with the same reference are linked. It is stored as a hash, so nobody can read it again.",
  netDeposits: "Net deposits",
  since: (amount: string, time: string) => `${amount} since ${time}`,
  kept: (time: string) =>
    `This user is erased. Hashes that recognise them are kept until their exclusion ends on ${time}.`,
  rules: {
    title: "Care of customers",
    change: "Change the care of customers",
    names: {
      linkAccounts: "Exclusions and limits hold for all accounts of a person",
      confirmLoosening: "Higher limits and the end of a self-exclusion wait for the customer",
      promptLimits: "Offer a first limit, and remind of net deposits",
      showNotices: "Show the betting rules, and say that broadcasts lag",
    },
    on: "On",
    off: "Off",
  },
};
