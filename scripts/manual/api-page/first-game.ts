// The calls with which /api/docs begins. `api-docs.test.ts` sends them to a new book, and compares the answers.

export interface Step {
  readonly title: string;
  /** Such as `POST /api/games/{id}/close`. */
  readonly route: string;
  readonly query?: string;
  /** The name of the token or key that is sent. */
  readonly as?: string;
  readonly body?: object;
  readonly status: number;
  /** The fields of the answer that matter here. A word in capitals stands for any value. */
  readonly answer: object;
  /** The shell variable that keeps a field of the answer for later steps. */
  readonly keeps?: readonly [variable: string, field: string];
  readonly note?: string;
}

/** The first steps get a token and a key. */
export const WAY_IN = 2;

export const FIRST_GAME: readonly Step[] = [
  {
    title: "Get a token",
    route: "POST /api/auth/login",
    body: { username: "admin", password: "ADMIN_PASSWORD" },
    status: 200,
    answer: { accessToken: "TOKEN", expiresIn: 900 },
    keeps: ["TOKEN", "accessToken"],
    note: "Replace `ADMIN_PASSWORD` with the password that the book printed at its first start. A token lasts 15 minutes.",
  },
  {
    title: "Make a key for your program",
    route: "POST /api/auth/keys",
    as: "TOKEN",
    body: { name: "My program", scope: "games" },
    status: 201,
    answer: { key: "KEY" },
    keeps: ["KEY", "key"],
    note: "A key is sent like a token, lasts 90 days, and is shown only once. The scope `games` runs games, and `read` only reads.",
  },
  {
    title: "Open a game",
    route: "POST /api/games",
    as: "KEY",
    body: {
      question: "Will it rain?",
      outcomes: ["Yes", "No"],
      odds: [1.8, 2],
    },
    status: 201,
    answer: {
      id: 1,
      status: "open",
      outcomes: [
        { key: "opt1", label: "Yes", odds: 1.8 },
        { key: "opt2", label: "No", odds: 2 },
      ],
    },
    keeps: ["GAME", "id"],
    note: 'Later calls name an outcome by its `key`. Instead of fixed `odds`, give `"moving"` or `"pool"`.',
  },
  {
    title: "Change its odds",
    route: "PUT /api/games/{id}/prices",
    as: "KEY",
    body: { odds: [1.5, 2.5] },
    status: 200,
    answer: { outcomes: [{ odds: 1.5 }, { odds: 2.5 }] },
    note: "`POST /api/games/{id}/suspend` stops the betting for a while, and `POST /api/games/{id}/resume` lets it go on.",
  },
  {
    title: "Sign a customer up",
    route: "POST /api/auth/register",
    body: { username: "ann", password: "seven ducks cross the road" },
    status: 201,
    answer: { user: { id: "ANN_ID" }, accessToken: "ANN_TOKEN" },
    keeps: ["ANN_TOKEN", "accessToken"],
    note: "A customer bets with their own token. Later they log in, as in the first step.",
  },
  {
    title: "Read their balance",
    route: "GET /api/balance",
    as: "ANN_TOKEN",
    status: 200,
    answer: { balance: 10_000 },
    note: "A new book gives each customer 100.00. If yours gives nothing, the customer pays in with `POST /api/deposits`.",
  },
  {
    title: "Place a bet",
    route: "POST /api/bets",
    as: "ANN_TOKEN",
    body: { gameId: 1, outcome: "opt1", stake: 1_000, odds: 1.5 },
    status: 201,
    answer: { bet: { id: 1, potentialPayout: 1_500 }, balance: 9_000 },
    note:
      "Give each bet a new `Idempotency-Key`, such as a UUID. If no response arrives, retry with the same key, and the bet is placed once. " +
      "If the odds have moved, you get `odds_changed` with the `currentOdds`.",
  },
  {
    title: "End the betting",
    route: "POST /api/games/{id}/close",
    as: "KEY",
    body: {},
    status: 200,
    answer: { status: "closed" },
    note: "To call the game off instead, `POST /api/games/{id}/void` returns all stakes.",
  },
  {
    title: "Pay the winners",
    route: "POST /api/games/{id}/settle",
    as: "KEY",
    body: { winner: "opt1" },
    status: 200,
    answer: { winners: 1, paid: 1_500 },
    note: "A book that needs two admins returns `second_person_required`. The request then waits in the desk's inbox for an admin's approval.",
  },
  {
    title: "Correct the result",
    route: "POST /api/games/{id}/resettle",
    as: "KEY",
    body: { winner: "opt2", reason: "It stayed dry" },
    status: 200,
    answer: { winners: 0, paid: 0 },
    note: "The first payout is taken back, and the new winners are paid.",
  },
  {
    title: "List the game's bets",
    route: "GET /api/admin/games/{id}/bets",
    as: "KEY",
    status: 200,
    answer: { items: [{ userId: "ANN_ID", status: "lost", payout: 0 }], nextCursor: null },
  },
  {
    title: "Follow all that changes",
    route: "GET /api/admin/changes",
    query: "?limit=1",
    as: "KEY",
    status: 200,
    answer: {
      items: [{ type: "accountOpened", money: { amount: 10_000, balance: 10_000 } }],
      nextCursor: "NEXT_CURSOR",
      hasMore: true,
    },
    note:
      "It lists every bet, payout, result and payment of the book, oldest first, up to 1000 a page. Send `nextCursor` back as `?cursor=` while `hasMore` is true. " +
      "This list has no end, so its cursor is never null: keep it, and ask again with `&wait=4`, which waits up to four seconds for news. " +
      "`?cursor=now` skips the past. Your game gives `gameOpened`, `betPlaced`, `betSettled`, `gameSettled`, `betCorrected` and `gameCorrected`, each with `money`, `bet` or `game`.",
  },
];

/** A step as a shell command. The customer's name and the bet's key have the game's id, so the steps can be run again. */
export function commandOf({ route, query = "", as, body, keeps }: Step): string {
  const [method, path] = route.replace("{id}", "$GAME").split(" ");
  const json =
    body && JSON.stringify(body).replace('"gameId":1', `"gameId":'$GAME'`).replace('"ann"', `"ann'$GAME'"`);
  const curl = [
    `curl -sS ${method === "PUT" ? "-X PUT " : ""}"$BOOK${path}${query}"`,
    ...(as === undefined ? [] : [`-H "Authorization: Bearer $${as}"`]),
    ...(route === "POST /api/bets" ? ['-H "Idempotency-Key: first-bet-$GAME"'] : []),
    ...(json === undefined ? [] : [`--json '${json}'`]),
  ].join(" \\\n  ");
  return keeps ? `${keeps[0]}=$(${curl} \\\n  | tee /dev/stderr | jq -r .${keeps[1]})` : curl;
}
