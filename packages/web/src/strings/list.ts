// The words around the list of what needs a person. Its items bring their own.
export const list = {
  title: "Needs you",
  empty: "Nothing is waiting for you.",
  unread: "The list could not be read, so nothing has been checked just now.",
  weights: {
    fault: "Problem",
    unchecked: "Not checked",
    risk: "Risk",
    work: "To do",
    note: "Note",
    advice: "Advice",
  },
  outage: (nodes: readonly string[], isLeaderless: boolean) =>
    `${new Intl.ListFormat("en-GB").format(nodes)} ${nodes.length === 1 ? "does" : "do"} not respond${isLeaderless ? ", and nobody can bet" : ""}.`,
  manual: "Read more in the manual",
  theManual: "the manual",
  open: (screen: string) => `Open ${screen}`,
  dismiss: "Dismiss",
  undismiss: "Show again",
  dismissed: (count: number) => `Dismissed advice (${count})`,
  adopt: {
    button: "Preview and adopt",
    title: "Adopt recommended rules",
    action: "Adopt",
    hint: "The rules that you tick apply at once. Those that need care are not ticked for you.",
    needsRaise: "Run quorumbook raise-version first.",
  },
};
