// The one list of what the next release breaks. A comparison with the previous release passes a difference only if it
// stands here. A break is allowed only where users gain from it, and no entry excuses a change to stored data.

/**
 * The comparisons with the previous release, and their tests:
 *
 * - `types`: the libraries' exports, in test/integration/released-types.test.ts
 * - `game-node` and `auth-server`: their routes, schemas and access, in scripts/test/released-open-api.test.ts
 * - `responses`: recorded responses against the released schemas, in scripts/test/described-answers.test.ts
 * - `usage`: users' files, settings and scripts, in test/integration/released-usage.test.ts
 * - `calls` and `slips`: calls from plain JavaScript, in scripts/test/released-behaviour.test.ts
 */
export type Comparison = "types" | "game-node" | "auth-server" | "responses" | "usage" | "calls" | "slips";

export interface DeclaredBreak {
  /** Words of its upgrade step, exactly as they stand under "You must" in the newest section of CHANGELOG.md. */
  readonly step: string;
  /** Each difference, exactly as the failing test prints it after "not declared: ". */
  readonly differences: { readonly [Name in Comparison]?: readonly string[] };
}

export const DECLARED_BREAKS: readonly DeclaredBreak[] = [
  {
    step: "Show `shownName` where `GET /api/auth/names` has no `username`",
    differences: {
      "auth-server": ["GetNamesAnswer.items[].username has become optional"],
      types: ["client DoorCommands.names()[0]<{ok,value,index}>.value.items[].username has become optional"],
    },
  },
  {
    step: "Expect `backup` to exit with 3 if it cannot save the accounts",
    differences: { usage: ["a job makes a backup: gave.secrets had 0 items, has 1"] },
  },
  {
    step: "Add `--encoding windows-1252` to a script that reads Excel's plain CSV",
    differences: { usage: ["Excel's CSV with semicolons, decimal commas and Windows-1252: fails"] },
  },
  {
    step: "Name the bankroll of a new book with a cashier",
    differences: { usage: ["init writes an operator's settings: fails"] },
  },
  {
    step: "Do not call `GET /api/auth/email/confirm`",
    differences: {
      "auth-server": [
        "GET /api/auth/email/confirm answer is gone",
        "GET /api/auth/email/confirm request is gone",
      ],
      types: [
        'client Commands (value)().call(argument 1) has lost "GET /api/auth/email/confirm"',
        'client RouteName has lost "GET /api/auth/email/confirm"',
      ],
    },
  },
  {
    step: "Remove the option `newFormatsFromVersion` from `RaftStore.open`",
    differences: {
      types: [
        "raft-store RaftStore (value).open(argument 1).newFormatsFromVersion is gone",
        "raft-store RaftStoreOptions.newFormatsFromVersion is gone",
      ],
    },
  },
  {
    step: "Send `clearPicks` with `POST /api/admin/seasons`",
    differences: { types: ["betting-core Points.picksAtSeasonEnd().cleared is gone"] },
  },
  {
    step: "Remove calls of `expect` on the low-level `Book`.",
    differences: { types: ["betting-core Book.expect is gone"] },
  },
  {
    step: "If your TypeScript reads a `Verdict` or the `answer` of a `QuestionResult`, handle shares.",
    differences: {
      types: [
        "betting-core Command has gained resettleGame",
        "betting-core Command has gained settleGame",
        "betting-core CommandOf has gained resettleGame",
        "betting-core CommandOf has gained settleGame",
        "betting-core QuestionResult.answer has gained Readonly",
        "betting-core ResettleGame has gained resettleGame",
        "betting-core SettleGame has gained settleGame",
        "betting-core Verdict has gained OnlyVerdict",
        "betting-core decodeLogged (value)() has gained resettleGame",
        "betting-core decodeLogged (value)() has gained settleGame",
      ],
    },
  },
  {
    step: "Rename the client's option `goOn` to `shouldRetry`.",
    differences: { types: ["client DecisionOptions.goOn is gone", "client WriteOptions.goOn is gone"] },
  },
  {
    step: "Replace the wallet's `take` and `add`",
    differences: {
      types: [
        "betting-core/postgres PostgresStorageOptions.wallet.add is gone",
        "betting-core/postgres PostgresStorageOptions.wallet.take is gone",
        "betting-core/postgres WalletStatements is gone",
        "betting-core/postgres postgresStorage (value)(argument 2).wallet.coins has become required",
        "betting-core/postgres postgresStorage (value)(argument 2).wallet.id has become required",
        "betting-core/postgres postgresStorage (value)(argument 2).wallet.table has become required",
      ],
    },
  },
  {
    step: "Give a `RaftStore` beyond loopback a `secret`, and `tls` or `tls: false`.",
    differences: { types: ["raft-store RaftStoreOptions.tls has gained false"] },
  },
  {
    step: "add `key` to the decisions of its writes",
    differences: {
      types: [
        "client RemoteBookmaker (value)(argument 1).deposit()[0]<accepted>.key has become required",
        "client RemoteBookmaker (value)(argument 1).deposit()[0]<refused>.key has become required",
        "client RemoteBookmaker (value)(argument 1).deposit()[0]<undecided>.key has become required",
        "client RemoteBookmaker (value)(argument 1).placeBet()[0]<accepted>.key has become required",
        "client RemoteBookmaker (value)(argument 1).placeMultiple()[0]<accepted>.key has become required",
      ],
    },
  },
];
