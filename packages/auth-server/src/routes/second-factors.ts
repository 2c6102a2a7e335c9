// Passkeys and recovery codes: /api/auth/second-factors, /passkeys, /recovery-codes.
import { callerOf } from "../http/authenticate.ts";
import { logAudit, recordRefusal } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { ProblemError } from "../http/problem.ts";
import { originOf, pageOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { tellOwner } from "../recovery/tell-owner.ts";
import { serverRoles } from "../contract/rights.ts";
import { SECOND_FACTOR_ROUTES } from "../second-factor/contract.ts";
import type { StoredPasskey } from "../second-factor/second-factor-repository.ts";
import { parseUserId } from "../units.ts";
import { confirmedCaller, provedCaller } from "../admission/confirmed-caller.ts";

export function secondFactorsRoutes(app: App, services: Services): void {
  const { accounts, secondFactors } = services;
  const { repository } = secondFactors;

  serve(app, SECOND_FACTOR_ROUTES, {
    "GET /api/auth/second-factors": async (request) => {
      const { user, isProved } = callerOf(request);
      const passkeys = await repository.passkeys(user.id);
      return {
        isRequired: services.guards.staffPasskeys,
        isProved,
        passkeys: passkeys.map(toPasskeyAnswer),
        recoveryCodesLeft: await repository.recoveryCodesLeft(user.id),
      };
    },

    "POST /api/auth/passkeys/options": async (request) => {
      const { user } = await confirmedCaller(services, request, request.body.currentPassword);
      const options = await secondFactors.offer(
        user,
        pageOf(services, request),
        (await services.site.read()).name,
      );
      if (options !== undefined) return { ...options };
      throw new ProblemError({
        code: "forbidden",
        detail: "You have the maximum number of passkeys. Remove one first.",
      });
    },

    "POST /api/auth/passkeys": async (request) => {
      const { user, sessionId } = await provedCaller(services, request);
      const { name, passkey } = request.body;
      const page = pageOf(services, request);
      const added = await secondFactors.add(user.id, page, { name, passkey, sessionId }, originOf(request));
      if (added === undefined) {
        const message = `does not answer a challenge from the last five minutes for ${page}`;
        throw new ProblemError({
          code: "invalid_request",
          detail: "The passkey could not be verified. Create it again.",
          facts: { errors: [{ path: "/passkey", message }] },
        });
      }
      logAudit(request, { action: "passkey_added", userId: user.id });
      await tellOwner(services, request, user.id, "passkeyAdded");
      return { recoveryCodes: [...added.recoveryCodes] };
    },

    "DELETE /api/auth/passkeys/:id": async (request) => {
      const { currentPassword } = (request.body ?? {}) as { currentPassword?: string };
      const { user } = await (currentPassword === undefined
        ? provedCaller(services, request)
        : confirmedCaller(services, request, currentPassword));
      const by = { at: accounts.clock(), origin: originOf(request) };
      const id = /^[1-9][0-9]{0,14}$/.test(request.params.id) ? Number(request.params.id) : 0;
      const removed = await repository.removePasskey(user.id, id, {
        ...by,
        keepsLast: currentPassword === undefined,
      });
      if (removed === "last") {
        throw new ProblemError({
          code: "forbidden",
          detail: "Removing your last passkey needs your password in currentPassword.",
        });
      }
      if (!removed) {
        throw new ProblemError({ code: "not_found", detail: "You have no passkey with this id." });
      }
      logAudit(request, { action: "passkey_removed", userId: user.id });
      await tellOwner(services, request, user.id, "passkeyRemoved");
    },

    "POST /api/auth/recovery-codes": async (request) => {
      const { user } = await confirmedCaller(services, request, request.body.currentPassword);
      if ((await repository.passkeys(user.id)).length === 0) {
        throw new ProblemError({
          code: "forbidden",
          detail: "Add a passkey before you create recovery codes.",
        });
      }
      const recoveryCodes = await secondFactors.renewCodes(user.id, originOf(request));
      logAudit(request, { action: "recovery_codes_made", userId: user.id });
      await tellOwner(services, request, user.id, "recoveryCodes");
      return { recoveryCodes: [...recoveryCodes] };
    },

    "DELETE /api/auth/users/:id/second-factors": async (request) => {
      const userId = parseUserId(request.params.id);
      const found = userId && (await accounts.users.findCredentialsById(userId));
      if (found === undefined) {
        throw new ProblemError({ code: "not_found", detail: "There is no such user." });
      }
      const actor = callerOf(request).user.id;
      if (found.id === actor) {
        throw new ProblemError({
          code: "forbidden",
          detail: "Remove your own passkeys one by one, with your password.",
        });
      }
      if (serverRoles(services.guards).includes(found.role)) {
        recordRefusal(services, request, actor);
        throw new ProblemError({
          code: "forbidden",
          detail:
            "Some actions need two admins, so an admin cannot remove the passkeys of an admin, a trader or a cashier. Run quorumbook reset-passkeys on the server.",
        });
      }
      await repository.reset(found.id, { actor, at: accounts.clock(), origin: originOf(request) });
      logAudit(request, { action: "second_factor_reset", userId: found.id, actor });
      await tellOwner(services, request, found.id, "passkeysReset");
    },
  });
}

function toPasskeyAnswer({ id, name, createdAt }: StoredPasskey) {
  return { id: String(id), name, createdAt: new Date(createdAt).toISOString() };
}
