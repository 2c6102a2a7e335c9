/** Every command, under its heading and in its order in the help and the reference. */
export const COMMAND_GROUPS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    "Run a book on this machine": "demo drill init start settings service cluster logs",
    "Sign in to a running book": "login logout host-link",
    "Run games and matches":
      "game import fixtures markets suspend resume live score scores late-bets real-start model control rename withdraw approve",
    "Manage feeds and teams": "feed feeds teams team competitions competition ratings",
    "Support customers": "customer bet multiple verify-receipt invite table points",
    "Manage money, rules and API access":
      "payment reconcile results report close-month rules risk guards keys changes",
    "Operate a running cluster":
      "status check dismiss ready leader members join-token join raise-version rotate-secrets snapshot archive confirm-clock",
    "Back up and restore": "backup backup-key verify books recover restore lift-mark",
    "Resume service on a running book": "lift-hold accept-store carry-over set-aside freezes unfreeze",
    "Inspect a node's files": "log replay bug-report replay-bug",
    "Manage accounts and keys, where auth-server runs":
      "create-admin recreate-user accept-lost-accounts reset-link reset-passkeys disable enable create-key site-key rotate-keys move-accounts",
    "Run one server, with settings from the environment": "game-node auth-server entry-point",
  }).map(([heading, names]) => [heading, names.split(" ")]),
);

export const COMMAND_NAMES: readonly string[] = [...COMMAND_GROUPS.values()].flat();
