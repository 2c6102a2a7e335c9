// Passkeys and recovery codes: /api/auth/second-factors, /passkeys, /recovery-codes.
import { Type } from "typebox";
import { callerOf } from "../http/authenticate.ts";
import { logAudit, recordRefusal } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { ProblemError } from "../http/problem.ts";
import { originOf, pageOf } from "../http/request-origin.ts";
import {
  ConfirmBody,
  NoBody,
  NoContent,
  NoQuery,
  PasskeyBody,
  PasskeyOptionsAnswer,
  problemAnswers,
  RecoveryCodesAnswer,
  SecondFactorsAnswer,
  security,
  UserParams,
} from "../http/schemas.ts";
import type { Services } from "../http/services.ts";
import type { StoredPasskey } from "../second-factor/second-factor-repository.ts";
import { parseUserId } from "../units.ts";
import { CONFIRMATION_REFUSALS, confirmedCaller, provedCaller } from "./confirmed-caller.ts";

export function secondFactorsRoutes(app: App, services: Services): void {
  const { accounts, secondFactors } = services;
  const { repository } = secondFactors;

  app.get(
    "/second-factors",
    {
      config: { needs: "token" },
      schema: {
        summary: "My passkeys, and how many recovery codes are left",
        security,
        querystring: NoQuery,
        response: { 200: SecondFactorsAnswer, ...problemAnswers("invalid_request", "unauthenticated") },
      },
    },
    async (request) => {
      const { user, isProved } = callerOf(request);
      const passkeys = await repository.passkeys(user.id);
      return {
        isRequired: secondFactors.adminsNeedOne,
        isProved,
        passkeys: passkeys.map(toPasskeyAnswer),
        recoveryCodesLeft: await repository.recoveryCodesLeft(user.id),
      };
    },
  );

  app.post(
    "/passkeys/options",
    {
      config: { needs: "token" },
      schema: {
        summary: "Options for creating a passkey on a device",
        security,
        querystring: NoQuery,
        body: ConfirmBody,
        response: {
          200: PasskeyOptionsAnswer,
          ...CONFIRMATION_REFUSALS,
        },
      },
    },
    async (request) => {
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
  );

  app.post(
    "/passkeys",
    {
      config: { needs: "token" },
      schema: {
        summary: "Add the passkey that a device has made",
        description:
          "Logins then need a second factor. The first passkey comes with recovery codes, and ends the other logins.",
        security,
        querystring: NoQuery,
        body: PasskeyBody,
        response: {
          201: RecoveryCodesAnswer,
          ...problemAnswers("invalid_request", "unauthenticated", "forbidden"),
        },
      },
    },
    async (request, reply) => {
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
      reply.code(201);
      return { recoveryCodes: [...added.recoveryCodes] };
    },
  );

  app.delete(
    "/passkeys/:id",
    {
      config: { needs: "token" },
      schema: {
        summary: "Remove one of my passkeys",
        description:
          "The last one needs `currentPassword`. The recovery codes end with it, and logins need only the password.",
        security,
        querystring: NoQuery,
        params: UserParams,
        body: Type.Union([ConfirmBody, ...NoBody.anyOf]),
        response: {
          204: NoContent,
          ...CONFIRMATION_REFUSALS,
          ...problemAnswers("not_found"),
        },
      },
    },
    async (request, reply) => {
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
      return await reply.code(204).send(null);
    },
  );

  app.post(
    "/recovery-codes",
    {
      config: { needs: "token" },
      schema: {
        summary: "Replace all recovery codes",
        security,
        querystring: NoQuery,
        body: ConfirmBody,
        response: {
          201: RecoveryCodesAnswer,
          ...CONFIRMATION_REFUSALS,
        },
      },
    },
    async (request, reply) => {
      const { user } = await confirmedCaller(services, request, request.body.currentPassword);
      if ((await repository.passkeys(user.id)).length === 0) {
        throw new ProblemError({
          code: "forbidden",
          detail: "Add a passkey before you create recovery codes.",
        });
      }
      const recoveryCodes = await secondFactors.renewCodes(user.id, originOf(request));
      logAudit(request, { action: "recovery_codes_made", userId: user.id });
      reply.code(201);
      return { recoveryCodes: [...recoveryCodes] };
    },
  );

  app.delete(
    "/users/:id/second-factors",
    {
      config: { needs: "admin" },
      schema: {
        summary: "Remove a user's lost passkeys and recovery codes",
        description: "Ends the user's sessions. The next login needs the password alone.",
        security,
        querystring: NoQuery,
        params: UserParams,
        response: {
          204: NoContent,
          ...problemAnswers("invalid_request", "unauthenticated", "forbidden", "not_found"),
        },
      },
    },
    async (request, reply) => {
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
      if (!services.adminsMayPromote && (found.role === "admin" || found.role === "trader")) {
        recordRefusal(services, request, actor);
        throw new ProblemError({
          code: "forbidden",
          detail:
            "Some actions need two admins, so an admin cannot remove the passkeys of an admin or a trader. Run quorumbook reset-passkeys on the server.",
        });
      }
      await repository.reset(found.id, { actor, at: accounts.clock(), origin: originOf(request) });
      logAudit(request, { action: "second_factor_reset", userId: found.id, actor });
      return await reply.code(204).send(null);
    },
  );
}

function toPasskeyAnswer({ id, name, createdAt }: StoredPasskey) {
  return { id: String(id), name, createdAt: new Date(createdAt).toISOString() };
}
