/** The sender's wall clock. Sent first on a new connection, then once a second. */
export interface ClockReport {
  readonly type: "ClockReport";
  /** Milliseconds since the Unix epoch. */
  readonly wallMs: number;
}
