// The items for a server that cannot speak for itself.
import type { Item } from "./item-schema.ts";
import { itemOf } from "./item.ts";

export const NO_ACCOUNTS: Item = itemOf(
  "no-accounts",
  "auth-server does not respond. Nobody can log in, and customers can bet only until their tokens expire.",
  "On that machine, quorumbook logs auth says why. Remove that cause, then stop the book there, and start it.",
);

export const ACCOUNTS_UNCHECKED: Item = itemOf(
  "accounts-unchecked",
  "The API keys, the admins' addresses and the site's texts could not be read.",
  "Bring auth-server and its database back first.",
);

export const NOTHING_CHECKED: Item = itemOf(
  "nothing-checked",
  "Nothing else could be checked, such as the other members, the disks and the backup.",
  "Fix the problem above, or run quorumbook check in the book's folder on a server that still runs.",
);

/** @param where such as "at https://bets.example" */
export function noNode(where: string): Item {
  return itemOf(
    "no-answer",
    `No node answers ${where}.`,
    "Start the system: run quorumbook start in the book's folder, or start its service. If it does not start, its output says what to do. If it runs already, check that address, and see quorumbook cluster status.",
  );
}
