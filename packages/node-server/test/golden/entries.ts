// What entries-1.bin holds. Release 0.2.0 wrote that file, and it never changes.
const AT = 1_790_000_000_000;
/** This index does not fit into 32 bits. */
const FIRST = 5_000_000_001;

const bet = {
  type: "placeBet",
  actor: "7",
  key: "bet-1",
  gameId: 1,
  outcome: "opt2",
  stake: 1250,
  odds: 18_500,
  accept: "better",
};

export const ENTRIES = [
  { index: FIRST, at: AT, version: undefined, command: undefined },
  { index: FIRST + 1, at: AT, version: undefined, command: bet },
  { index: FIRST + 2, at: AT + 1, version: 3, command: undefined },
  { index: FIRST + 3, at: AT + 250, version: 3, command: { ...bet, key: "bet-2", keyId: 4 } },
];
