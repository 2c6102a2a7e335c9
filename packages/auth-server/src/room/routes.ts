// The handlers of the routes in `contract.ts`, and the internal routes for game nodes and the launcher.
import { randomUUID } from "node:crypto";
import { GUEST_PREFIX, isFromThisMachine } from "@quorumbook/server-kit";
import type { FastifyReply, FastifyRequest } from "fastify";
import type { VerifiedUser } from "../accounts/accounts.ts";
import { notAdmitted, requireAdmission } from "../admission/admission.ts";
import { openSession } from "../admission/open-session.ts";
import { type Credentials, NO_PASSWORD, usernameKey } from "../contract/user.ts";
import { logAudit } from "../http/audit-events.ts";
import { byCaller } from "../http/authenticate.ts";
import { readDeviceCookie } from "../http/cookies.ts";
import type { App, Server } from "../http/fastify-types.ts";
import { INVALID_CREDENTIALS, invalidField, ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import { readShownName } from "../names/read-shown-name.ts";
import type { Services } from "../services.ts";
import { ROOM_ROUTES } from "./contract.ts";
import { ACCOUNTS_MAX, guestLoginName, guestsOfPhone, listGuests, phoneOf } from "./guests.ts";
import type { Room } from "./room.ts";

const RETRY_MS = 10 * 60_000;

export function roomRoutes(app: App, services: Services): void {
  const { users, devices, clock } = services.accounts;
  const verified = (user: Credentials): VerifiedUser => ({
    user,
    device: devices.issue({ name: usernameKey(user.username), passwordHash: user.passwordHash }),
  });
  /** A password is the only way into an account that has one, and a guest who was made staff is no guest. */
  const guestOfDevice = async (
    request: FastifyRequest,
    username: string,
  ): Promise<Credentials | undefined> => {
    const account = { name: usernameKey(username), passwordHash: NO_PASSWORD };
    const isOwn =
      username.startsWith(GUEST_PREFIX) && devices.recognise(readDeviceCookie(request) ?? "", account);
    const user = isOwn ? await users.findCredentials(username) : undefined;
    return user?.role === "bettor" && user.passwordHash === NO_PASSWORD ? user : undefined;
  };
  /** The account with which this guest's phone is in the room. The host may have let another of its accounts back in. */
  const presentOf = async (own: Credentials | undefined): Promise<Credentials | undefined> => {
    if (own?.disabled !== true) return own;
    const present = (await guestsOfPhone(services, own.username)).find(({ disabled }) => !disabled);
    const user = present && (await users.findCredentialsById(present.id));
    return user?.passwordHash === NO_PASSWORD && !user.disabled ? user : undefined;
  };
  const signInAgain = async (user: Credentials, request: FastifyRequest, reply: FastifyReply) => {
    logAudit(request, { action: "logged_in", userId: user.id, by: "a guest's device" });
    return await openSession(services, verified(user), request, reply);
  };
  /** After a lost response, the guest would find their own nickname taken. So the retry key decides the login name. */
  const loginNameFor = async (
    secret: string,
    earlier: string | undefined,
    isOwn: boolean,
  ): Promise<string> => {
    if (earlier === undefined) return guestLoginName(secret);
    const linked = guestLoginName(secret, earlier);
    // A response that was cut off may have replaced the cookie already.
    return isOwn || (await users.findCredentials(linked)) !== undefined ? linked : guestLoginName(secret);
  };
  const codeAnswer = async () => ({
    ...(await requireRoom(services).code()),
    ...(services.pageOrigin !== undefined && { origin: services.pageOrigin }),
  });

  serve(app, ROOM_ROUTES, {
    "POST /api/auth/room/join": async (request, reply) => {
      requireRoom(services);
      const { earlier, retryKey = randomUUID() } = request.body;
      const own = earlier === undefined ? undefined : await guestOfDevice(request, earlier);
      // A phone may still show the form after the host has let it back in. A new account would strand the old score.
      const present = await presentOf(own);
      if (present !== undefined) return await signInAgain(present, request, reply);
      const username = await loginNameFor(retryKey, earlier, own !== undefined);
      if ((await users.findCredentials(username)) === undefined) {
        const admission = await requireAdmission(services, request.body);
        const shownName = readShownName(request.body.shownName);
        if (shownName === null) throw invalidField("/shownName", "must not be empty");
        const account = {
          username,
          passwordHash: NO_PASSWORD,
          createdAt: clock(),
          origin: originOf(request),
        };
        const admit = () => users.admit(account, { ...admission, shownName });
        let created = await admit();
        // A removed guest keeps their nickname until somebody else wants it.
        if (created === "name_taken" && (await services.shownNames.freeIfDisabled(shownName)))
          created = await admit();
        if (created === "invitation_required" || created === "name_taken") throw notAdmitted(created);
        // Any other refusal means that an earlier attempt has just created the account.
        if (typeof created !== "string") {
          services.metrics.registrations.inc();
          logAudit(request, { action: "user_created", userId: created.id });
        }
      }
      const user = await users.findCredentials(username);
      if (
        user?.role !== "bettor" ||
        user.passwordHash !== NO_PASSWORD ||
        user.disabled ||
        clock() - user.createdAt > RETRY_MS
      )
        throw notAdmitted("name_taken");
      return await openSession(services, verified(user), request, reply);
    },

    "POST /api/auth/room/return": async (request, reply) => {
      requireRoom(services);
      const present = await presentOf(await guestOfDevice(request, request.body.username));
      if (present === undefined) throw new ProblemError(INVALID_CREDENTIALS);
      return await signInAgain(present, request, reply);
    },

    "POST /api/auth/room/host": async (request, reply) => {
      // The audience may have seen the terminal on the projector, so the key alone is not enough.
      const { hostKeys } = requireRoom(services);
      const isHost =
        isFromThisMachine(request.ip, request.headers) && hostKeys.redeem(request.body.key, clock());
      const staff = isHost ? await users.list({ onlyStaff: true, limit: ACCOUNTS_MAX }) : [];
      const firstAdmin = staff.findLast(({ role, disabled }) => role === "admin" && !disabled);
      const host = firstAdmin && (await users.findCredentialsById(firstAdmin.id));
      if (host === undefined)
        throw new ProblemError({
          code: "link_invalid",
          detail:
            "This link has expired, or was not opened on the machine that runs the room. The terminal there shows how to sign in.",
        });
      logAudit(request, { action: "logged_in", userId: host.id, by: "the host's link" });
      return await openSession(services, verified(host), request, reply);
    },

    "GET /api/auth/room/removed": async () => {
      requireRoom(services);
      const guests = await listGuests(services);
      const present = new Map(
        guests.filter(({ disabled }) => !disabled).map((guest) => [phoneOf(guest.username), guest.name]),
      );
      return {
        items: guests
          .filter(({ disabled }) => disabled)
          .map(({ id, name, username, createdAt }) => ({
            userId: id,
            name,
            joinedAt: new Date(createdAt).toISOString(),
            playsAs: present.get(phoneOf(username)) ?? null,
          })),
      };
    },

    "GET /api/auth/room/code": codeAnswer,

    "PUT /api/auth/room/code": async (request) => {
      const [room, by] = [requireRoom(services), byCaller(request, clock)];
      await (request.body.open ? room.replaceCode(by) : room.close(by));
      return await codeAnswer();
    },
  });
}

/** The gateway hides these paths. */
export function internalRoomRoutes(app: Server, services: Services): void {
  app.post("/internal/host-key", { schema: { hide: true } }, ({ headers }) => {
    const secret = headers.authorization?.replace(/^Bearer /, "") ?? "";
    const key = requireRoom(services).hostKeys.issue(secret, services.accounts.clock());
    if (key === undefined) throw new ProblemError({ code: "forbidden", detail: "The secret is wrong." });
    return { key };
  });

  // Lists the guests, newest first.
  app.post("/internal/guests", { schema: { hide: true } }, async () => {
    requireRoom(services);
    return (await listGuests(services)).flatMap(({ id, name, disabled }) =>
      disabled ? [] : { userId: id, name },
    );
  });
}

function requireRoom({ room }: Services): Room {
  if (room === undefined) throw new ProblemError({ code: "not_found", detail: "This book is not a room." });
  return room;
}
