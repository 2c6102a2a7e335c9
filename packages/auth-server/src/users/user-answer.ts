// A user in the form that answers have.
import type { Static } from "typebox";
import type { MeAnswer, UserAnswer } from "../http/schemas.ts";
import type { User } from "../contract/user.ts";

export function toMeAnswer(user: User): Static<typeof MeAnswer> {
  const { id, username, role, createdAt } = user;
  return { id, username, role, createdAt: new Date(createdAt).toISOString() };
}

export function toUserAnswer(user: User): Static<typeof UserAnswer> {
  return { ...toMeAnswer(user), disabled: user.disabled };
}
