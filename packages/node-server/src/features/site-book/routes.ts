// The handlers of the routes in `contract.ts`.
import type { Standing, UserId } from "@quorumbook/betting-core";
import { isSiteBook, isSiteUserId, siteUserOf, siteUsersPage } from "@quorumbook/betting-core/internal";
import { invalidField } from "../../contract/invalid-field.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import { wireTime } from "../../contract/wire-time.ts";
import type { App } from "../../http/app-type.ts";
import { pageAnswer, pageQuery } from "../../http/paging.ts";
import { type Call, serve } from "../../http/serve.ts";
import { isStaff } from "../../security/identity.ts";
import type { SiteServices } from "../../services/site-services.ts";
import { tablePage } from "../club/table-page.ts";
import { SITE_BOOK_ROUTES } from "./contract.ts";
import { signIn, siteUserId } from "./sign-in.ts";

export function siteBookRoutes(app: App, services: SiteServices): void {
  const { gateway, machine } = services;
  const siteBook = () => {
    if (isSiteBook(machine.book)) return machine.book;
    const detail = "This is not a site's book. To begin one, run quorumbook init --kind site.";
    throw new ProblemError({ code: "not_found", detail });
  };
  const change = async (call: Call, id: string, action: "block" | "unblock" | "erase") => {
    siteBook();
    const userId = siteUserId(id, "/id");
    await call.submit("setSiteUser", { userId, action });
    return { userId, ...siteUserOf(machine.book, userId)! };
  };

  serve(app, services, SITE_BOOK_ROUTES, {
    "POST /api/site/tokens"({ body }, call) {
      siteBook();
      return signIn(services, call, body);
    },
    "GET /api/site/users"({ query: { ids, ...query } }) {
      const book = siteBook();
      if (ids === undefined) return pageAnswer(siteUsersPage(book, pageQuery(query)), (user) => user);
      const items = [...new Set(ids.split(","))].flatMap((userId) => {
        const user = isSiteUserId(userId) ? siteUserOf(book, userId as UserId) : undefined;
        return user === undefined ? [] : [{ userId, ...user }];
      });
      return { items, nextCursor: null };
    },
    "PUT /api/site/users/:id": ({ params, body }, call) =>
      change(call, params.id, body.blocked ? "block" : "unblock"),
    "DELETE /api/site/users/:id": ({ params }, call) => change(call, params.id, "erase"),
    "GET /api/site/leaderboard"({ query }, { actor, reply }) {
      const book = siteBook();
      const seesIds = isStaff(reply.request.identity!);
      const rowOf = ({ userId, ...tally }: Standing) => ({
        ...tally,
        name: siteUserOf(book, userId)?.name ?? null,
        ...((seesIds || userId === actor) && { userId }),
      });
      const { items, nextCursor, own } = tablePage(book, actor, query);
      return { items: items.map(rowOf), nextCursor, own: seesIds ? null : rowOf(own) };
    },
    async "POST /api/site/end-hold"({ body }, { deadline, submit }) {
      await gateway.barrier(deadline);
      const last = siteBook().restores().at(-1);
      if (last?.lacksUntil !== wireTime(body.lacksUntil, "/lacksUntil"))
        throw invalidField(
          "/lacksUntil",
          "is not that of the last restore. Read GET /api/admin/restore again",
        );
      const reason = "The site has sent its transfers again";
      const { changed } = await submit("closeRestore", { restore: last.index, reason });
      return { changed };
    },
  });
}
