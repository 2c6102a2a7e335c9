// `npm run docs:reference` generates this file from the routes' declarations. Do not edit it.

/** The writes of a game node that must be sent once. */
export const SENT_ONCE: readonly string[] = [
  "DELETE /api/cluster/members/:id",
  "POST /api/admin/payout-hold/lift",
  "POST /api/cluster/clock",
  "POST /api/cluster/leader",
  "POST /api/cluster/learners",
  "POST /api/cluster/members/:id/promote",
  "POST /api/room/refill",
];
