// Every refusal code of a game node, with its status, cause and advice. docs/reference/errors.md is made from them.
// The client's types lead here, and the rest of server-kit would bring Node's types into a browser's project.
import { CHANGED_MEANWHILE } from "@quorumbook/server-kit/edit-schemas";
import * as kit from "@quorumbook/server-kit/problem";

const LOOK_FOR_NODES = "Look for missing or slow nodes in `quorumbook status`.";
const TELL_THE_HOUSE = "If there are many, tell the house that its money or a reserve is used up.";
const SEE_THE_ARCHIVE = "If it lasts, see [the archive](docs/operate/archive.md#replication-and-repair).";
const SEE_CLAIMS = "The withdrawal waits: see [claims](docs/guides/payments.md#claims).";
const COMPARE_THE_PAYMENT =
  "If the cashier gets it, money may have moved without the book. Compare the payment with the provider's statement.";

export const PROBLEMS = {
  invalid_request: {
    status: 400,
    title: "The request is malformed",
    cause: "The body, a query parameter or a header is invalid. `errors: [{path, message}]` says where.",
    advice: "Correct the request.",
  },
  invalid_odds: {
    status: 400,
    title: "The odds are off the game's tick",
    cause: "The odds are not a multiple of the game's tick.",
    advice: "Send the odds as shown.",
  },
  idempotency_key_required: {
    status: 400,
    title: "An Idempotency-Key header is required",
    cause: "A bet, cash-out, deposit or withdrawal has no `Idempotency-Key`.",
    advice: "Send one, such as a UUID.",
  },
  unauthenticated: {
    status: 401,
    title: "A valid access token is required",
    cause: "The token is missing, malformed, forged, expired or revoked.",
    advice: "Refresh the token, or log in.",
    operator:
      "If everybody gets it, compare `QUORUMBOOK_ISSUER` and `QUORUMBOOK_AUDIENCE` on all servers. If keys changed without `rotate-keys`, users must log in again.",
  },
  forbidden: {
    status: 403,
    title: "The role does not allow this",
    cause:
      "The token's role or the key's scope may not do this, or an approval is invalid. Or staff bet on a book with two admins. Or a page of another host asks for a WebSocket.",
    advice: "Use another account. Let proxies pass `Host` on unchanged.",
  },
  second_person_required: {
    status: 403,
    title: "Another admin must approve this",
    cause: "The action needs [two admins](docs/security/two-admins.md).",
    advice:
      "Another admin approves it in [the inbox](docs/security/two-admins.md#the-other-admin-approves). Without `inboxId`, pass `approval` to that admin.",
  },
  limit_reached: {
    status: 403,
    title: "A limit of the account is reached",
    cause:
      "A [limit of the user](docs/guides/safer-gambling.md#limits), or the book's [limit on deposits](docs/reference/routes.md#post-apideposits), is reached.",
    advice: "Wait, or ask for less.",
  },
  excluded: {
    status: 403,
    title: "The account is excluded from betting",
    cause: "A [time-out or self-exclusion](docs/guides/safer-gambling.md#exclusions) holds for the user.",
    advice:
      "Wait until `excludedUntil`, and [confirm the return](docs/guides/safer-gambling.md#changes-that-need-confirmation) if the book asks for it. Withdrawals still work.",
  },
  payments_off: {
    status: 403,
    title: "This book takes no payments",
    cause: "The book has play money: its rule `payments` is `none`.",
    advice: "Nothing.",
  },
  not_verified: {
    status: 403,
    title: "The customer is not verified",
    cause: "The book serves only verified customers.",
    advice:
      "Show the customer `verificationText` of `GET /api/auth/site`. They are in the admins' inbox until one decides.",
  },
  user_blocked: {
    status: 403,
    title: "The user is blocked",
    cause: "In a site's book, the user is blocked or erased, or the account belongs to staff.",
    advice: "The site's back end can unblock a user with `PUT /api/site/users/{id}`.",
  },
  account_not_empty: {
    status: 409,
    title: "The account is not empty",
    cause: "A site's user cannot be erased while they have coins, a debt or an open bet.",
    advice:
      "Block the user, and wait for their results. Then withdraw their coins, or cover their debt with a credit.",
  },
  not_found: {
    status: 404,
    title: "There is nothing here",
    cause:
      "The address or its method does not exist, or the id is malformed. Or the book lacks this customer, member, draw, table or allowance. `detail` says which.",
    advice: "Correct the address.",
  },
  game_not_found: {
    status: 404,
    title: "There is no such game",
    cause: "No game has this id.",
    advice: "List the games.",
  },
  fixture_not_found: {
    status: 404,
    title: "There is no such fixture",
    cause: "No fixture has this id.",
    advice: "List the fixtures.",
  },
  bet_not_found: {
    status: 404,
    title: "There is no such bet",
    cause: "There is no such bet, or outside `/api/admin` it is not yours.",
    advice: "List your bets.",
  },
  payment_not_found: {
    status: 404,
    title: "There is no such payment",
    cause: "There is no such payment, or outside `/api/admin` it is not yours.",
    advice: "List the payments.",
    operator: COMPARE_THE_PAYMENT,
  },
  request_timeout: {
    status: 408,
    title: "The request arrived too slowly",
    cause: "The request did not arrive completely in time.",
    advice: "Send it again.",
  },
  betting_closed: {
    status: 409,
    title: "The game takes no bets",
    cause: "The game takes no bets.",
    advice: "Choose another game.",
  },
  odds_changed: {
    status: 409,
    title: "The bet would get other odds",
    cause:
      "`accept` does not allow the odds that this stake gets. They have changed, or the stake itself moves them.",
    advice: "Confirm `currentOdds` with a new key.",
  },
  wrong_status: {
    status: 409,
    title: "The game's status does not allow this",
    cause: "The status of the game, or the state of the fixture, does not allow the action.",
    advice: "Read the game.",
  },
  already_settled: {
    status: 409,
    title: "The game is already settled",
    cause: "The game has another result, or the fixture has other `facts`.",
    advice: "If that result is wrong, replace it with a reason.",
  },
  outcome_withdrawn: {
    status: 409,
    title: "The outcome cannot win any more",
    cause: "The outcome was withdrawn and cannot be the result.",
    advice: "Choose another result.",
  },
  bet_closed: {
    status: 409,
    title: "The bet is no longer open",
    cause: "The bet is not open.",
    advice: "Read the bet.",
  },
  payment_closed: {
    status: 409,
    title: "The payment is decided",
    cause: "The payment's `state` does not allow this, or it is closed permanently.",
    advice: "Read the payment. If money came again, record it with `POST /api/admin/payments`.",
    operator: COMPARE_THE_PAYMENT,
  },
  reference_used: {
    status: 409,
    title: "The reference has moved other money",
    cause: "The reference belongs to the payment `paymentId`, and this request differs from that one.",
    advice: "Compare it with the provider's statement.",
    operator: COMPARE_THE_PAYMENT,
  },
  payment_claimed: {
    status: 409,
    title: "The withdrawal is claimed",
    cause:
      "Somebody else has [claimed](docs/guides/payments.md#claims) the withdrawal, or the provider has it.",
    advice: "Ask the provider by its `lastingId`.",
    operator: SEE_CLAIMS,
  },
  payment_differs: {
    status: 409,
    title: "The book and the provider disagree",
    cause:
      "A [report](docs/guides/payments.md#reports) contradicts the book, or the book refuses what follows from it. `detail` says how.",
    advice: "A person decides. Leave the webhook unanswered.",
    operator: COMPARE_THE_PAYMENT,
  },
  payouts_held: {
    status: 409,
    title: "Withdrawals wait",
    cause: "No withdrawal may start now, as after a restore. `detail` says why.",
    advice: "Do what `detail` says. A cashier asks again later.",
    operator:
      "Its `detail` says what ends the hold, such as [`reconcile`](docs/operate/disaster-recovery.md#reconcile-what-was-lost).",
  },
  customer_in_debt: {
    status: 409,
    title: "The customer is in debt",
    cause:
      "The balance of the withdrawal's owner is below zero, or would be without a deposit that has failed.",
    advice: "Let it wait, or fail it to set it against the debt.",
    operator: SEE_CLAIMS,
  },
  review_required: {
    status: 409,
    title: "The withdrawal needs a review",
    cause:
      "It takes out more profit than the rule `reviewProfit` allows without a review, or the deposit that covered it has failed or was charged back. Or a request or a feed's correction [waits, and needs its money](docs/security/two-admins.md#what-a-waiting-request-protects).",
    advice:
      "Send no money. Wait for the approval; instead of entering such a withdrawal, let the customer request it.",
    operator: "Review it in the console's inbox.",
  },
  review_changed: {
    status: 409,
    title: "The review has changed",
    cause: "The review has ended, or is about another profit than the request names.",
    advice: "Read the reviews again.",
  },
  result_not_overdue: {
    status: 409,
    title: "The result is not overdue",
    cause:
      "The match has its result, is postponed, or [cannot have ended yet](docs/guides/seasons.md#overdue-results).",
    advice: "Propose a result only for a match that `GET /api/overdue-results` lists.",
  },
  not_play_money: {
    status: 409,
    title: "This needs a book of play money",
    cause:
      'A [new season](docs/guides/seasons.md#a-new-season) or a proposed result needs the rule `payments: "none"`, in a book that never took a deposit. A draw by the house needs a book that never had a cashier.',
    advice: "Nothing.",
  },
  bets_open: {
    status: 409,
    title: "Bets are still open",
    cause: "A new season cannot start while a bet is open or being paid.",
    advice: "Wait, or send `voidOpen`.",
  },
  season_changing: {
    status: 409,
    title: "A new season is starting",
    cause: "The balances of a new season are still being set.",
    advice: "Bet again in a moment, with a new idempotency key.",
  },
  picks_not_open: {
    status: 409,
    title: "The match takes no picks",
    cause: "The season is not played for points, the match's round has not opened, or the match is off.",
    advice: "Pick the matches that `GET /api/round` shows as `open`.",
  },
  pick_too_late: {
    status: 409,
    title: "The match has begun",
    cause: "The match's start has passed, or it has a score.",
    advice: "Show the pick that was saved before, which stands.",
  },
  joker_locked: {
    status: 409,
    title: "The joker has been played",
    cause: "The joker of this round is on a match that has begun.",
    advice: "Wait for the next round, which has a new joker.",
  },
  set_aside: {
    status: 409,
    title: "A bug kept the book from carrying out the request",
    cause:
      "A rule failed on this request. Nothing of it happened, and what it was about is frozen. With `isKept`, the release of the freeze carries it out.",
    advice: "Do not retry until an admin has released the freeze. The admins have been told.",
    operator: "See [freezes](docs/operate/halts.md).",
  },
  frozen: {
    status: 409,
    title: "This is being looked at",
    cause: "The match, bet, payment or account is frozen, because a rule failed while it worked on it.",
    advice: "Retry after an admin has released the freeze. You can use the same idempotency key.",
    operator: "See [freezes](docs/operate/halts.md).",
  },
  allowance_not_due: {
    status: 409,
    title: "The allowance is not due yet",
    cause: "You had the allowance too recently.",
    advice: "Ask again at `dueAt`.",
  },
  price_changed: {
    status: 409,
    title: "The price has changed",
    cause: "`accept` does not allow the current cash-out price.",
    advice: "Confirm `currentPrice` with a new key.",
  },
  prices_changed: {
    status: 409,
    title: "Somebody else has changed the prices",
    cause: "`ifPriceVersion` is not the game's current one.",
    advice: "Read the new prices, then decide again.",
  },
  prices_out_of_date: {
    status: 409,
    title: "The prices are out of date",
    cause: "The market's prices are from before a goal, or its live score has run out.",
    advice: "Set new prices, or resume with `keepPrices`.",
  },
  taken_over: {
    status: 409,
    title: "A person has taken the fixture over",
    cause:
      "A person has [taken the fixture over](docs/guides/live-matches.md#take-a-match-over) or has pulled the [emergency stop](docs/operate/outages.md#suspend-all-markets-without-an-account), and the request uses an API key.",
    advice: "Leave the fixture alone until its `control` is gone, or the stop has ended.",
  },
  book_version: {
    status: 409,
    title: "The book's version is too old for this",
    cause: "The request needs a newer version of the book.",
    advice:
      "Wait until the book has upgraded itself, or give up the week to go back with `quorumbook raise-version`.",
    operator:
      "Wait for the end of [the week to go back](docs/operate/upgrading.md#the-week-to-go-back), or end it early.",
  },
  margin_exceeded: {
    status: 409,
    title: "The game could cost more than its reserve",
    cause:
      "The returned stakes cover other bets: the game could cost `excess` more than its reserve (under `cpmm` and `lmsr`, than its virtual stake, if that is less). Or the fund of accumulators would have `excess` less than it reserves.",
    advice: "Void the game, add to the fund, or retry with `force` if the house agrees.",
  },
  drawn_game: {
    status: 409,
    title: "The result of the game is drawn",
    cause:
      "The game's draw decides its result. Nobody can settle it by hand, withdraw an outcome, or void a bet after the close.",
    advice: "Reveal the seeds.",
  },
  reveal_too_late: {
    status: 409,
    title: "The time to reveal seeds has passed",
    cause: "The seed came after `revealBy`.",
    advice: "Nothing: the game is voided.",
  },
  preview_stale: {
    status: 409,
    title: "The preview no longer holds",
    cause: "Bets, cash-outs or the match have changed since the preview. `previewHash` is that of a new one.",
    advice: "Look at a new preview.",
  },
  changed_meanwhile: CHANGED_MEANWHILE,
  membership_invalid: {
    status: 409,
    title: "The members do not allow this change",
    cause:
      "For example, the member exists already, is the only voter, has no vote, or runs too old a program.",
    advice: "Look at the cluster.",
    operator: LOOK_FOR_NODES,
  },
  change_in_progress: {
    status: 409,
    title: "Another change of the cluster is under way",
    cause: "Another change of members or leader is running, or a new leader has committed nothing yet.",
    advice: "Retry.",
    operator: LOOK_FOR_NODES,
  },
  not_caught_up: {
    status: 409,
    title: "The members are not ready for this change",
    cause:
      "Too few of the voters after the change respond, all of them are halted, or the learner has too little of the log.",
    advice: "Retry.",
    operator: LOOK_FOR_NODES,
  },
  not_on_nats: {
    status: 409,
    title: "The book is on NATS",
    cause: "The book is [on NATS](docs/operate/nats.md), which has no learners, removals or transfers.",
    advice: "Start or stop the node instead.",
    operator: "See how to [operate on NATS](docs/operate/nats.md#operate).",
  },
  transfer_failed: {
    status: 409,
    title: "The node did not take over",
    cause: "The chosen node did not take over in time. The old leader continues.",
    advice: "Check that node, and retry.",
    operator: LOOK_FOR_NODES,
  },
  archive_not_copied: {
    status: 409,
    title: "Too few members would have the archive",
    cause: "Without this member, too few would have the [archive](docs/operate/archive.md).",
    advice: "Retry later.",
    operator: SEE_THE_ARCHIVE,
  },
  history_changed: {
    status: 409,
    title: "The book was restored or replaced",
    cause: "The request's `Book-Id` names another book: this one was restored or replaced.",
    advice: "Forget all ids and indexes, and read again.",
    operator: "If it comes long after a restore, check whether the gateway lists nodes of two clusters.",
  },
  cursor_outdated: {
    status: 409,
    title: "The cursor is from before a restore",
    cause:
      "The book was restored or replaced after this cursor of the [change feed](docs/guides/changes.md#after-a-restore) was made.",
    advice: "Drop the items whose `index` is `fromIndex` or more, and resume from `cursor`.",
  },
  idempotency_conflict: {
    status: 409,
    title: "The key was used for another request",
    cause: "The idempotency key was used with another body or route.",
    advice: "The first request may have succeeded. Retry it unchanged to learn its outcome.",
  },
  given_up: {
    status: 409,
    title: "The request was given up",
    cause:
      "Its sender has [given up](docs/guides/clients.md#give-a-request-up) the request with this idempotency key.",
    advice: "Nothing was done under this key. To make the request after all, use a new key.",
  },
  already_done: {
    status: 409,
    title: "The write of this key was done",
    cause:
      "A request that needs [two admins](docs/security/two-admins.md#retry-a-request) came with an idempotency key whose write was already done.",
    advice:
      "If you were retrying, treat it as a success, and read the result. Send another request with a new key.",
  },
  archive_forgotten: {
    status: 410,
    title: "The records were deleted",
    cause: "The records were deleted.",
    advice: "Nothing.",
  },
  payload_too_large: {
    status: 413,
    title: "The body is too large",
    cause: "The body exceeds 64 KiB (an import: 1 MiB), or a WebSocket message exceeds 16 KiB.",
    advice: "Send less.",
  },
  unsupported_media_type: {
    status: 415,
    title: "The body must be application/json",
    cause: "The body is not `application/json` (or `text/csv` for an import).",
    advice: "Set the content type.",
  },
  unknown_outcome: {
    status: 422,
    title: "The game has no such outcome",
    cause: "The game has no outcome with this key.",
    advice: "Send one of the keys that `detail` lists, such as `opt1`, and not its label.",
  },
  unknown_seed: {
    status: 422,
    title: "The game has no commitment of that seed",
    cause: "The game has no draw, or no commitment is the SHA-256 of this seed.",
    advice: "Correct the seed: 32 bytes in lower-case hexadecimal digits.",
  },
  outcome_not_offered: {
    status: 422,
    title: "The outcome is not offered",
    cause: "The odds would be too short, or no price is set.",
    advice: "Wait for other odds.",
    operator: TELL_THE_HOUSE,
  },
  not_combinable: {
    status: 422,
    title: "The legs cannot be combined",
    cause:
      "The `leg` cannot be part of this [accumulator](docs/reference/accumulators.md#refusals). `detail` says why.",
    advice: "Leave it out, or bet on it alone.",
  },
  no_fit: {
    status: 422,
    title: "The model has no fit for these prices",
    cause:
      "No football match has these prices, so the [model](docs/reference/match-model.md) cannot use them.",
    advice: "Check the order of the odds, and the line.",
  },
  no_cash_out: {
    status: 422,
    title: "There is no price for the bet",
    cause:
      "The bet [has no price](docs/reference/pricing.md#cash-out), or nothing would be left of it. In play, a cash-out without `wait` can get it too. For `void-sale`: it is not cashed out.",
    advice: "Wait for other odds.",
  },
  part_not_offered: {
    status: 422,
    title: "This part of the bet cannot be cashed out",
    cause:
      "`stake` is more than is left of the bet, or the bet has had ten [partial cash-outs](docs/reference/pricing.md#partial-cash-out).",
    advice: "Name at most `stakeLeft`, or leave `stake` out to cash out all of it.",
  },
  stake_too_small: {
    status: 422,
    title: "The stake is too small",
    cause: "The payout, rounded down, would not exceed the `stake`. Or the stake is below `stakeMin`.",
    advice: "Stake more.",
  },
  stake_above_cap: {
    status: 422,
    title: "The stake is above the cap",
    cause:
      "The house would risk more than its reserve or the fund of accumulators covers, or the customer's terms allow less.",
    advice: "Stake `cap` or less.",
    operator: TELL_THE_HOUSE,
  },
  insufficient_balance: {
    status: 422,
    title: "The balance is too low",
    cause: "The stake exceeds the `balance`, or the withdrawal exceeds what is `withdrawable`.",
    advice: "Deposit, or ask for less.",
  },
  too_many_payments: {
    status: 422,
    title: "Too many payments",
    cause: "You have 10 payments that wait, or you made 50 requests in 24 hours.",
    advice: "Cancel one, or wait.",
  },
  too_many_waiting: {
    status: 422,
    title: "Too many bets wait",
    cause: "The account already has 20 bets and cash-outs that wait.",
    advice: "Send it with a new idempotency key when they are decided.",
  },
  house_underfunded: {
    status: 422,
    title: "The bankroll does not cover the reserve",
    cause:
      "The house's money, less debts, does not cover the reserve of the new games, the amount for the fund of accumulators, or a credit.",
    advice: "Add house money, or lower the reserve or the amount.",
    operator: TELL_THE_HOUSE,
  },
  rate_limited: {
    status: 429,
    title: "Too many requests",
    cause: "A [rate limit](docs/guides/clients.md#rate-limits) is reached.",
    advice: "Wait.",
    operator: "If everybody gets it, name the gateway in `QUORUMBOOK_TRUSTED_PROXIES`.",
  },
  headers_too_large: {
    status: 431,
    title: "The headers are too large",
    cause: "The headers are too large.",
    advice: "Send fewer headers or cookies.",
  },
  internal_error: {
    status: 500,
    title: "The node failed",
    cause: "This node has a bug.",
    advice: "Ask another node, and report it.",
    operator: "[Find the request](docs/operate/monitoring.md#follow-one-bet), and report the bug.",
  },
  no_leader: {
    status: 503,
    title: "The cluster has no leader",
    cause: "No leader accepted the request in time, or the book is not open yet.",
    advice: "Retry.",
    operator: LOOK_FOR_NODES,
  },
  overloaded: {
    status: 503,
    title: "The node is overloaded",
    cause:
      "Too many requests are waiting, the disk is full, the node is about to stop, or it cannot read the token keys.",
    advice: "Retry.",
    operator: "Run `quorumbook check`, and look at the CPU.",
  },
  replica_behind: {
    status: 503,
    title: "The replica is behind",
    cause: "The node did not reach `Book-Min-Index`, or a linearizable read point, in time.",
    advice: "Retry, or ask another node.",
    operator: LOOK_FOR_NODES,
  },
  archive_unavailable: {
    status: 503,
    title: "The archive cannot be read now",
    cause: "The node lacks a file of the archive, or is bringing a game back.",
    advice: "Retry.",
    operator: SEE_THE_ARCHIVE,
  },
  book_ended: {
    status: 503,
    title: "Another book has replaced this one",
    cause:
      "A restored book has [replaced this one](docs/operate/disaster-recovery.md#fencing), so it rejects writes.",
    advice: "Use the new book.",
    operator:
      "A restore has [replaced this book](docs/operate/disaster-recovery.md#fencing). Stop this site, and send customers to the new one.",
  },
  outcome_unknown: {
    status: 503,
    title: "The outcome is not known",
    cause: "The request may be in the log, and the node did not see its outcome in time.",
    advice: "Retry with the same idempotency key.",
  },
} satisfies kit.ProblemTable<string>;

export type ProblemCode = keyof typeof PROBLEMS;

/** A refusal before it is formatted for REST (problem+json) or the WebSocket (`betRejected`, `error`). */
export type Refusal = kit.Refusal<ProblemCode>;

/** Carries a {@link Refusal} out of a handler. */
export class ProblemError extends kit.ProblemError<ProblemCode> {}

/** Internal errors are not described to clients. */
export const INTERNAL_ERROR: Refusal = { code: "internal_error", detail: "The node failed to respond." };
