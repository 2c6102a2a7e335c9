// What staff read about a customer's breaks and other accounts.
export const persons = {
  title: "Exclusions and linked accounts",
  noBreak: "No active exclusions.",
  sources: {
    own: "Self-exclusion or time-out",
    staff: "Exclusion set by staff",
    register: "Exclusion from a register",
  },
  until: (time: string) => `until ${time}`,
  waits: ", then until the customer ends it",
  on: ", on account ",
  setBreak: "Set an exclusion",
  setHint:
    "Applies to all of this person's accounts. An exclusion can be extended, but lifting it requires two admins.",
  end: "Exclusion end date",
  lift: "Lift",
  liftBreak: "Lift an exclusion",
  liftHint:
    "Only do this if the exclusion was set by mistake. An exclusion requested by the customer must run its full term.",
  keepUntil: "End on this date instead (optional)",
  noAccounts: "No linked accounts.",
  linked: "Same person",
  notLinked: "Not linked",
  shares: {
    address: "confirmed the same email address",
    identity: "used the same external sign-in",
    reference: "has the same reference",
    olderAddress: "may share this email address (confirmed by an older method)",
  },
  link: "Link",
  linkAccounts: "Link two accounts",
  linkHint:
    "Any exclusion will apply to both accounts, as will the stricter limits. Unlinking requires two admins.",
  part: "Unlink this account",
  partHint: "Use this if different people share an email address. Each account keeps its own exclusions.",
  together: (name: string) => `${name} belongs to the same person as this account`,
  reference: "Reference",
  hasReference: "Set",
  noReference: "Not set",
  setReference: "Set reference",
  referenceHint:
    "Enter a unique identifier for this person, such as a national ID number. Accounts with the same reference are linked. The reference is stored as a hash and cannot be viewed later.",
  netDeposits: "Net deposits",
  since: (amount: string, time: string) => `${amount} since ${time}`,
  kept: (time: string) =>
    `This user's data has been erased. Identifying hashes are kept until their exclusion ends on ${time}.`,
  rules: {
    title: "Safer gambling",
    change: "Edit safer gambling settings",
    names: {
      linkAccounts: "Apply exclusions and limits to all of a person's accounts",
      confirmLoosening: "Customers must confirm limit increases and the end of a self-exclusion",
      promptLimits: "Prompt for a deposit limit and show net deposit reminders",
      showNotices: "Show betting rules and the broadcast delay notice",
    },
    on: "On",
    off: "Off",
  },
};
