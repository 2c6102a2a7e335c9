// The frame around the staff's screens.
export const consoleWords = {
  menu: "Menu",
  more: "More",
  close: "Close",
  groups: { trading: "Trading", people: "People", business: "Business", system: "System" },
  site: "View site",
  backToClub: "Back to the game",
  signOut: "Sign out",
  search: {
    label: "Find anything",
    finds: (things: readonly string[]) =>
      `Find a ${new Intl.ListFormat("en-GB", { type: "disjunction" }).format(things)}`,
    screen: "Screen",
  },
} as const;
