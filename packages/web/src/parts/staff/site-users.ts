// The users of a site's book have no login, so their names and blocks come from the book.
import { commands, rules } from "../../page/client.ts";
import { may } from "../../page/may.ts";
import { UserNames } from "../../stores/user-names.ts";

/** The ids of staff have 13 digits. */
export function isSiteUser(id: string): boolean {
  return rules.value?.site !== undefined && /^(?!\d{13}$)[^,\s]{1,64}$/.test(id);
}

export function mayLookUpAtSite(id: string): boolean {
  return isSiteUser(id) && may("GET /api/site/users");
}

export function readSiteUsers(ids: readonly string[]) {
  return commands.call("GET /api/site/users", { query: { ids: ids.join() } });
}

export const siteNames = new UserNames(
  {
    async usersById(ids) {
      const answer = await readSiteUsers(ids);
      if (!answer.ok) return answer;
      const items = answer.value.items.flatMap(({ userId, name }) =>
        name === null ? [] : [{ id: userId, username: name }],
      );
      return { ...answer, value: { items } };
    },
  },
  () => false,
  mayLookUpAtSite,
);

/** Two users can choose the same name, so staff always see the id too. */
export function siteUserName(id: string, name: string | null | undefined): string {
  return name ? `${name} (${id})` : id;
}
