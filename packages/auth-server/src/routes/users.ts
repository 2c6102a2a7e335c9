// Staff find users, and admins change and erase them.
import { callerOf } from "../http/authenticate.ts";
import type { FastifyRequest } from "fastify";
import { logAudit, recordRefusal } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { readPage } from "../http/paging.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import { prepareReturn } from "../room/guests.ts";
import type { Services } from "../services.ts";
import { bookIsAway } from "../persons/routes.ts";
import { serverRoles } from "../contract/rights.ts";
import { addressKey } from "../recovery/recovery.ts";
import { parseUserId, type UserId } from "../units.ts";
import { USER_ROUTES } from "../users/contract.ts";
import { toUserAnswer } from "../users/user-answer.ts";
import type { Role, User } from "../contract/user.ts";
import { refuseChanged } from "../http/refuse-changed.ts";

export function usersRoutes(app: App, services: Services): void {
  const { users, clock } = services.accounts;
  const withShownNames = async (found: readonly User[]) => {
    const names = await services.shownNames.of(found.map(({ id }) => id));
    return found.map((user) => Object.assign(toUserAnswer(user), names.get(user.id)));
  };

  serve(app, USER_ROUTES, {
    "GET /api/auth/users": async (request) => {
      const { username, q, ids, email, staff } = request.query;
      if (username !== undefined) {
        const named = await users.findCredentials(username);
        return { items: named === undefined ? [] : await withShownNames([named]), nextCursor: null };
      }
      const filter = {
        namePart: q,
        onlyStaff: staff === "true",
        email: email && addressKey(email),
        ids: ids?.split(",").flatMap((id) => parseUserId(id) ?? []),
      };
      const { items, nextCursor } = await readPage(
        request.query,
        (page) => users.list({ ...page, ...filter }),
        (user) => user,
      );
      return { items: await withShownNames(items), nextCursor };
    },

    "PATCH /api/auth/users/:id": async (request) => {
      const id = parseUserId(request.params.id);
      const actor = callerOf(request).user.id;
      const { ifUnchanged: seen, ...change } = request.body;
      if (Object.keys(change).length === 0)
        throw invalidField("/role", "is needed, unless disabled is given");
      if (id !== undefined) await refuseAlone(services, request, id, change);
      const before = id && (await users.findCredentialsById(id));
      const compare = ({ role, disabled }: User): void =>
        refuseChanged(seen ?? {}, { role, disabled }, change);
      // A guest's return is prepared before the transaction, which compares once more.
      if (before) compare(before);
      const by = { actor, at: clock(), origin: originOf(request) };
      const returning =
        id && services.room && request.body.disabled === false && (await users.findCredentialsById(id));
      for (const replaced of returning ? await prepareReturn(services, returning, by) : [])
        logAudit(request, { action: "disabled_changed", userId: replaced.id, actor, disabled: true });
      const changed = id && (await users.update(id, change, by, compare));
      if (changed === undefined || changed === "not_found") {
        throw new ProblemError({ code: "not_found", detail: "There is no such user." });
      }
      if (changed === "last_admin") {
        const detail = "This is the last admin. Create another admin first.";
        throw new ProblemError({ code: "forbidden", detail });
      }
      const { role, disabled } = request.body;
      if (role !== undefined && role !== before?.role)
        logAudit(request, { action: "role_changed", userId: changed.id, actor, role });
      if (disabled !== undefined && disabled !== before?.disabled) {
        logAudit(request, { action: "disabled_changed", userId: changed.id, actor, disabled });
      }
      return toUserAnswer(changed);
    },

    "DELETE /api/auth/users/:id": async (request, reply) => {
      const userId = parseUserId(request.params.id);
      const actor = callerOf(request).user.id;
      if (userId !== undefined) await services.marks.keepPresent(userId);
      const result = userId && (await users.erase(userId, { actor, at: clock(), origin: originOf(request) }));
      if (result === "not_disabled") {
        throw new ProblemError({ code: "forbidden", detail: "Disable the account before you erase it." });
      }
      if (userId === undefined || result !== "erased")
        throw new ProblemError({ code: "not_found", detail: "There is no such user." });
      logAudit(request, { action: "user_erased", userId, actor });
      const unsure =
        "The user is erased, but the hashes that recognise them stay until the book says whether the user is excluded.";
      const keptUntil = await services.linker.review(userId).catch(bookIsAway(unsure));
      if (keptUntil !== undefined) reply.header("break-kept-until", new Date(keptUntil).toISOString());
    },
  });
}

/** If actions need two admins, one of them must not be able to appoint or remove the other. */
async function refuseAlone(
  services: Services,
  request: FastifyRequest,
  id: UserId,
  change: { readonly role?: Role; readonly disabled?: boolean },
): Promise<void> {
  if (services.guards.adminsMayPromote) return;
  const actor = callerOf(request).user.id;
  const user = await services.accounts.users.findCredentialsById(id);
  const what = user && id !== actor ? forTheServer(user, change, serverRoles(services.guards)) : undefined;
  if (what === undefined) return;
  recordRefusal(services, request, actor);
  throw new ProblemError({
    code: "forbidden",
    detail: `Some actions need two admins, so an admin cannot ${what} on the server.`,
  });
}

/** What the change does and which command does that, if one admin may not make it. */
function forTheServer(
  user: { readonly role: Role; readonly disabled: boolean },
  { role = user.role, disabled = user.disabled }: { readonly role?: Role; readonly disabled?: boolean },
  rolesOfServer: readonly Role[],
): string | undefined {
  if (user.role === "admin" && (role !== "admin" || disabled) && !user.disabled)
    return "disable or demote another. Run quorumbook disable";
  if (!rolesOfServer.includes(role)) return undefined;
  if (role !== user.role)
    return role === "admin"
      ? "appoint another. Run quorumbook create-admin"
      : `appoint a ${role}. Run quorumbook create-admin --role ${role}`;
  return user.disabled && !disabled
    ? "enable an admin, a trader or a cashier. Run quorumbook enable"
    : undefined;
}
