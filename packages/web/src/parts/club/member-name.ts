import { commands } from "../../page/client.ts";
import { UserNames } from "../../stores/user-names.ts";
import { money } from "../../strings/money.ts";
import { formatList } from "../../text/list.ts";

export const memberNames = new UserNames({ usersById: (ids) => commands.doors.names(ids) });

/** What other members see: the shown name, or the login name. Without either it is a number. */
export function memberName(userId: string): string {
  return memberNames.of(userId) ?? (memberNames.isPending(userId) ? "…" : money.table.member(userId));
}

/** Such as "Ann and Ben +3". @param all how many there are, with those who are not named */
export function listMembers(userIds: readonly string[], all: number): string {
  return formatList(userIds.map(memberName)) + (all > userIds.length ? ` +${all - userIds.length}` : "");
}
