// Only auth-server knows who is staff, and who is disabled.
import { userId, type UserId } from "@quorumbook/betting-core";
import { Type } from "typebox";
import { compileGuard } from "../contract/validation.ts";
import type { PostToAuth } from "./auth-link.ts";

const guard = compileGuard(Type.Object({ userIds: Type.Array(Type.String()) }));

export async function listedUsers(post: PostToAuth, list: "staff" | "disabled"): Promise<UserId[]> {
  const answer = await post(list, {});
  if (!guard.accepts(answer)) throw new Error("auth-server did not return a list of users");
  return answer.userIds.map(userId);
}
