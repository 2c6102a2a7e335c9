// All routes of the interface, by feature. The client's types and the tests of every route follow from this list.

import { ACCOUNT_ROUTES } from "./accounts/contract.ts";
import { ARCHIVE_ROUTES } from "./archive/contract.ts";
import { BET_ROUTES } from "./bets/contract.ts";
import { BUSINESS_ROUTES } from "./business/contract.ts";
import { MONTH_ROUTES } from "./months/contract.ts";
import { CHANGE_ROUTES } from "./changes/contract.ts";
import { CHECK_ROUTES } from "./check/contract.ts";
import { CLUB_ROUTES, SEASON_ROUTES } from "./club/contract.ts";
import { CLUSTER_ROUTES } from "./cluster/contract.ts";
import { CUSTOMER_ROUTES } from "./customers/contract.ts";
import { DESCRIPTION_ROUTES } from "./descriptions/contract.ts";
import { DRAW_ROUTES } from "./draws/contract.ts";
import { FEED_ROUTES } from "./feeds/contract.ts";
import { FIXTURE_ROUTES, IMPORT_ROUTES } from "./fixtures/contract.ts";
import { GAME_ROUTES } from "./games/contract.ts";
import { GUARD_ROUTES } from "./guards/contract.ts";
import { HOUSE_ROUTES } from "./house/contract.ts";
import { GAINS_ROUTES } from "./gains/contract.ts";
import { INBOX_ROUTES, SUMMARY_ROUTES } from "./inbox/contract.ts";
import { MARKET_LIMIT_ROUTES } from "./market-limits/contract.ts";
import { MATCH_MODEL_ROUTES } from "./match-model/contract.ts";
import { MULTIPLE_ROUTES } from "./multiples/contract.ts";
import { FIRST_READ_ROUTES } from "./first-reads/contract.ts";
import { OFFER_ROUTES } from "./offer/contract.ts";
import { NEWS_ROUTES } from "./news/contract.ts";
import { OVERDUE_ROUTES } from "./overdue/contract.ts";
import { PAYMENT_ROUTES } from "./payments/contract.ts";
import { PERSON_ROUTES } from "./persons/contract.ts";
import { POINTS_ROUTES } from "./points/contract.ts";
import { POSITION_ROUTES } from "./positions/contract.ts";
import { START_ROUTES } from "./starts/contract.ts";
import { RECEIPT_ROUTES } from "./receipts/contract.ts";
import { REPORT_ROUTES, STATEMENT_ROUTES } from "./reconciliation/contract.ts";
import { CUSTOMER_REPORT_ROUTES } from "./reports/contract.ts";
import { SEARCH_ROUTES } from "./search/contract.ts";
import { RESULT_ROUTES } from "./profit-by-day/contract.ts";
import { REQUEST_ROUTES } from "./requests/contract.ts";
import { RIGHTS_ROUTES } from "./rights/contract.ts";
import { RISK_ROUTES } from "./risk/contract.ts";
import { ROOM_ROUTES } from "./room/contract.ts";
import { TEAM_ROUTES } from "./teams/contract.ts";
import { EMERGENCY_STOP_ROUTES } from "./emergency-stop/contract.ts";
import { FREEZE_ROUTES } from "./freezes/contract.ts";
import { WINNER_ROUTES } from "./winners/contract.ts";
import { REVIEW_ROUTES } from "./reviews/contract.ts";
import { STOP_ROUTES } from "./stops/contract.ts";
import { SITE_BOOK_ROUTES } from "./site-book/contract.ts";

export const ROUTE_LIST = [
  ACCOUNT_ROUTES,
  ARCHIVE_ROUTES,
  BET_ROUTES,
  CHANGE_ROUTES,
  CHECK_ROUTES,
  CLUB_ROUTES,
  CLUSTER_ROUTES,
  CUSTOMER_REPORT_ROUTES,
  CUSTOMER_ROUTES,
  DESCRIPTION_ROUTES,
  DRAW_ROUTES,
  FEED_ROUTES,
  FIXTURE_ROUTES,
  EMERGENCY_STOP_ROUTES,
  STOP_ROUTES,
  FREEZE_ROUTES,
  GAME_ROUTES,
  GUARD_ROUTES,
  HOUSE_ROUTES,
  IMPORT_ROUTES,
  INBOX_ROUTES,
  SUMMARY_ROUTES,
  GAINS_ROUTES,
  REVIEW_ROUTES,
  MATCH_MODEL_ROUTES,
  MULTIPLE_ROUTES,
  MARKET_LIMIT_ROUTES,
  OFFER_ROUTES,
  FIRST_READ_ROUTES,
  NEWS_ROUTES,
  OVERDUE_ROUTES,
  PAYMENT_ROUTES,
  PERSON_ROUTES,
  POSITION_ROUTES,
  START_ROUTES,
  RECEIPT_ROUTES,
  REPORT_ROUTES,
  REQUEST_ROUTES,
  RESULT_ROUTES,
  RIGHTS_ROUTES,
  RISK_ROUTES,
  ROOM_ROUTES,
  SEARCH_ROUTES,
  SEASON_ROUTES,
  POINTS_ROUTES,
  STATEMENT_ROUTES,
  TEAM_ROUTES,
  WINNER_ROUTES,
  BUSINESS_ROUTES,
  MONTH_ROUTES,
  SITE_BOOK_ROUTES,
] as const;
