// Reads the table of a bank's or a provider's statement. It runs in a game node, which lends it the book to look up payments.
export { CAMT_TITLE, readBank } from "./bank/read-bank.ts";
export { type Movement, paymentOf, waitingWithdrawals } from "./book-payments.ts";
export { type Answers, headerOf, isHeader } from "./header.ts";
export { incompleteIn } from "./incomplete.ts";
export { moneyOf } from "./money.ts";
export { certainPeriodOf, type Period, periodOf } from "./period.ts";
export {
  type DoubtfulRow,
  HeaderNotFound,
  type MovementRow,
  type Read,
  readStatement,
  type StatementFile,
} from "./read-statement.ts";
export { type Incomplete, MEANINGS } from "./shapes.ts";
export { BOOKING_DAYS_MAX, daysOf, type Transfer } from "./transfer.ts";
export { isUnclear } from "./unclear-columns.ts";
