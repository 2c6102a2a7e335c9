// The client's tickets, for the node's test that compares every shown return with the payout.
export { ticketOf } from "../src/bookmaker/questions.ts";
