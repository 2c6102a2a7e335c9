// What auth-server asks the book about linked accounts. Without the book's address, the leader fetches these questions.

export type PersonQuestion =
  | { readonly type: "rule" }
  | { readonly type: "person"; readonly userId: string }
  | {
      readonly type: "link";
      readonly userId: string;
      readonly otherId: string;
      readonly by: "address" | "identity" | "reference";
      readonly reason: string;
    };

export interface PersonAnswer {
  /** For `rule`: the id of the book, if it has the rule `linkAccounts`. */
  readonly linkingId?: string;
  /** The person's other accounts. */
  readonly accounts?: readonly string[];
  readonly breaks?: readonly { readonly until: string }[];
}
