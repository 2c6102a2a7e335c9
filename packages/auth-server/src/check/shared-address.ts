// A relay that adds no header, such as Docker's for IPv6, gives all its visitors one address. Only their number shows it.
import { isPrivateAddress, isPrivateName, type Item, itemOf } from "@quorumbook/server-kit";
import type { Clock, UserId } from "../units.ts";

/** A household or an office's staff has fewer accounts. */
const CUSTOMERS_MIN = 10;
const REMEMBERED_MS = 86_400_000;
/** A relay has one address. Beyond this many, the one that was used longest ago is forgotten. */
const ADDRESSES_MAX = 64;

export interface SharedAddresses {
  /** A customer has signed in from this address. */
  note(address: string, userId: UserId): void;
  findings(): Item[];
}

/** It counts nothing unless the page has a public name, because a local network's visitors all have private addresses. */
export function sharedAddresses(pageOrigin: string | undefined, clock: Clock): SharedAddresses {
  const isPublic = pageOrigin !== undefined && !isPrivateName(new URL(pageOrigin));
  /** The latest customers of each address, and when they signed in. */
  const seen = new Map<string, Map<UserId, number>>();
  return {
    note(written, userId) {
      if (!isPublic || !isPrivateAddress(written)) return;
      const address = written.replace(/^::ffff:/, "");
      const customers = seen.get(address) ?? new Map<UserId, number>();
      putLast(customers, userId, clock(), CUSTOMERS_MIN);
      putLast(seen, address, customers, ADDRESSES_MAX);
    },
    findings: () =>
      [...seen]
        .filter(([, customers]) => customers.size === CUSTOMERS_MIN)
        .filter(([, customers]) => clock() - Math.min(...customers.values()) < REMEMBERED_MS)
        .map(([address]) =>
          itemOf(
            "shared-address",
            `At least ${CUSTOMERS_MIN} customers have signed in from the private address ${address} within a day, so something may hide their own addresses.`,
            `Under Docker Compose, see the section IPv6 in docs/operate/containers.md. If ${address} is your proxy, let it send X-Forwarded-For, and list it in QUORUMBOOK_GATEWAY_BALANCERS. Then restart the book. If they do share a network, dismiss this advice.`,
            address,
          ),
        ),
  };
}

function putLast<Key, Value>(map: Map<Key, Value>, key: Key, value: Value, sizeMax: number): void {
  map.delete(key);
  map.set(key, value);
  for (const oldest of map.keys()) if (map.size > sizeMax) map.delete(oldest);
}
