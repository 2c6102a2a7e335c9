import type { ResultKeys } from "@quorumbook/betting-core";

/** Games and the message `gameSettled` show a result in this form. */
export function resultAnswer({ winner, winners, push, grades }: ResultKeys) {
  return {
    ...(winner === undefined ? {} : { winner }),
    ...(winners === undefined ? {} : { winners: [...winners] }),
    ...(push === undefined ? {} : { push }),
    ...(grades === undefined ? {} : { grades: [...grades] }),
  };
}
