/** Exit codes of every Quorumbook command and process, after BSD's sysexits where one fits. */
export const exitCodes = {
  ok: 0,
  failed: 1,
  /** The arguments are wrong. */
  usage: 2,
  /** A backup was kept, but a part of it is missing. Or a drill could not check everything. */
  incomplete: 3,
  /** Data that were read are damaged, or contradict themselves (EX_DATAERR). */
  damaged: 65,
  /** A broken invariant or a failed disk (EX_SOFTWARE). */
  broken: 70,
  /** A setting that cannot be used; the message names it (EX_CONFIG). */
  config: 78,
} as const;
