// What the cluster's values say about its secrets. A book that was never rotated has those of its first start.
import type { AccountsSecrets } from "@quorumbook/server-kit";
import type { Values } from "../shared-values/held-files.ts";
import type { KeyPair } from "../join/machine.ts";

export const SECRETS = "secret/all";
export const HOLDERS = "secret/holders";

/** One generation is complete, so a machine can skip any number of them. */
export interface Secrets {
  readonly clusterSecret: string;
  /** The text of a file for QUORUMBOOK_RECEIPT_KEY. */
  readonly receiptKey: string;
  /** A book of one machine has none. */
  readonly authority?: KeyPair | undefined;
  readonly accounts: AccountsSecrets;
}

export interface Holder {
  readonly id: string;
  readonly address: string;
}

export interface Holders {
  /** These machines were given the present secrets. */
  readonly present: readonly Holder[];
  /** The last machines that a rotation has shut out. */
  readonly former: readonly Holder[];
}

export function secretsIn(values: Values): Secrets | undefined {
  const text = values[SECRETS];
  return text === undefined ? undefined : (JSON.parse(text) as Secrets);
}

export function holdersIn(values: Values): Holders {
  const text = values[HOLDERS];
  return text === undefined ? { present: [], former: [] } : (JSON.parse(text) as Holders);
}

/** Returns the machines that have the present secrets, and are no members. While there is one, a rotation is due. */
export function departed(values: Values, members: readonly Holder[]): Holder[] {
  return holdersIn(values).present.filter(({ id }) => !members.some((member) => member.id === id));
}

/** Notes that the members have the secrets. Only a rotation takes a machine off that list. */
export function withHolders(values: Values, members: readonly Holder[]): Values {
  const present = [...departed(values, members), ...members]
    .map(({ id, address }) => ({ id, address }))
    .toSorted((a, b) => (a.id < b.id ? -1 : 1));
  return { ...values, [HOLDERS]: JSON.stringify({ ...holdersIn(values), present }) };
}
