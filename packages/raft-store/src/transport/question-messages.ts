// Messages of `RaftStore.ask`.

export interface Question {
  readonly type: "Question";
  /** Identifies the asking process, so that a late answer cannot match a question after a restart. */
  readonly session: number;
  readonly request: number;
  readonly data: Uint8Array;
}

export interface Answer {
  readonly type: "Answer";
  readonly session: number;
  readonly request: number;
  /** If false, `data` is the reason in UTF-8. */
  readonly ok: boolean;
  readonly data: Uint8Array;
}
