// The words around the list of what needs a person. Its items bring their own.
export const list = {
  title: "Needs attention",
  empty: "Nothing needs your attention.",
  unread: "The list could not be loaded, so no checks were run.",
  weights: {
    fault: "Problem",
    unchecked: "Not checked",
    risk: "Risk",
    work: "To do",
    note: "Note",
    advice: "Advice",
  },
  outage: (nodes: readonly string[], isLeaderless: boolean) =>
    `${new Intl.ListFormat("en-GB").format(nodes)} ${nodes.length === 1 ? "is" : "are"} not responding${isLeaderless ? ", and betting is unavailable" : ""}.`,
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
    hint: "Selected rules apply immediately. Rules that need extra care are not selected by default.",
  },
};
