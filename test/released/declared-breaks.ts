// The one list of what the next release breaks. A comparison with the previous release passes a difference only if it
// stands here. A break is allowed only where users gain from it, and no entry excuses a change to stored data.

/**
 * The comparisons with the previous release, and their tests:
 *
 * - `types`: the libraries' exports, in test/integration/released-types.test.ts
 * - `game-node` and `auth-server`: their routes, schemas and access, in test/released/test/released-open-api.test.ts
 * - `responses`: recorded responses against the released schemas, in test/released/test/described-answers.test.ts
 * - `usage`: users' files, settings and scripts, in test/integration/released-usage.test.ts
 * - `calls` and `slips`: calls from plain JavaScript, in test/released/test/released-behaviour.test.ts
 */
export type Comparison = "types" | "game-node" | "auth-server" | "responses" | "usage" | "calls" | "slips";

export interface DeclaredBreak {
  /** Words of its upgrade step, exactly as they stand under "You must" in the newest section of CHANGELOG.md. */
  readonly step: string;
  /** Each difference, exactly as the failing test prints it after "not declared: ". */
  readonly differences: { readonly [Name in Comparison]?: readonly string[] };
}

export const DECLARED_BREAKS: readonly DeclaredBreak[] = [];
