// A change of settings is only a proposal until one machine has served with it. It lies among the cluster's values, so one
// compare-and-set either adopts it or withdraws it, whoever else tries the opposite at that moment.
//
// A new process never starts with a proposal, so a crash reverts it too.
import type { Held, Values } from "./held-files.ts";

const PROPOSAL = "proposal/last";
const ADOPTED = "proposal/adopted";

export interface Proposal {
  readonly id: string;
  /** Only this member runs with it. */
  readonly first: string;
  /** Null removes a value. */
  readonly edits: Readonly<Record<string, string | null>>;
  /** It was withdrawn for this reason. */
  readonly failure?: string;
}

interface Adoption {
  readonly id: string;
  readonly revision: number;
}

export function proposalIn(values: Values): Proposal | undefined {
  const text = values[PROPOSAL];
  return text === undefined ? undefined : (JSON.parse(text) as Proposal);
}

export function openProposalIn(values: Values): Proposal | undefined {
  const proposal = proposalIn(values);
  return proposal?.failure === undefined ? proposal : undefined;
}

export function adoptionIn(values: Values): Adoption | undefined {
  const text = values[ADOPTED];
  return text === undefined ? undefined : (JSON.parse(text) as Adoption);
}

export function proposed(values: Values, next: Values, id: string, first: string): Values {
  const changed = Object.keys({ ...values, ...next }).filter((name) => values[name] !== next[name]);
  const edits = Object.fromEntries(changed.map((name) => [name, next[name] ?? null]));
  return { ...values, [PROPOSAL]: JSON.stringify({ id, first, edits } satisfies Proposal) };
}

/** Returns the values of the next revision. */
export function adopted({ values, revision }: Held, { id, edits }: Proposal): Values {
  const adoption: Adoption = { id, revision: revision + 1 };
  return edited(values, { ...edits, [PROPOSAL]: null, [ADOPTED]: JSON.stringify(adoption) });
}

export function withdrawn(values: Values, proposal: Proposal, failure: string): Values {
  return { ...values, [PROPOSAL]: JSON.stringify({ ...proposal, edits: {}, failure } satisfies Proposal) };
}

export function edited(values: Values, edits: Proposal["edits"]): Values {
  const all = Object.entries({ ...values, ...edits });
  return Object.fromEntries(all.filter((entry): entry is [string, string] => entry[1] !== null));
}
