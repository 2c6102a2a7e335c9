// The laboratory's times. They are closer together than a real cluster's, so that one speed shows all of them.
import type { CoreOptions } from "@quorumbook/raft-store/core";

export const TICK_MS = 5;
/** A write reaches the disk after this, and up to `DISK_MS_SPREAD` more on a slower node. */
export const DISK_MS_MIN = 14;
export const DISK_MS_SPREAD = 6;
/** A committed entry waits this long for the book. */
export const APPLY_MS = 14;
/** A bettor repeats a bet after so long without an answer, and the node then stops working on the old request. */
export const PATIENCE_MS = 1_000;
/** A follower forwards a bet again if the leader has not logged it in this many ticks. */
export const RESEND_TICKS = 30;

const AMPLE = 1 << 20;

/** A heartbeat every 60 ms, and the paper's election timer of 150 to 300 ms. The extensions are on, as shipped. */
export const CORE_TUNING = {
  heartbeatTicks: 12,
  electionTicks: 30,
  lostLeaderTicks: 12,
  stallTicks: 300,
  preVote: true,
  checkQuorum: true,
  appendBytesMax: AMPLE,
  inflightMessagesMax: 64,
  inflightBytesMax: AMPLE,
  uncommittedBytesMax: AMPLE,
} satisfies Partial<CoreOptions>;
