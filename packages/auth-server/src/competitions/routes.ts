// An organiser chooses competitions, and the launcher asks what it is to run.
import {
  CallError,
  type CompetitionOffer,
  type CompetitionPreview,
  type StoredChoice,
  type FeedsOrders,
  type LauncherOffers,
} from "@quorumbook/server-kit";
import { Type } from "typebox";
import { logAudit } from "../http/audit-events.ts";
import { bearerOf, byCaller } from "../http/authenticate.ts";
import type { App, Server } from "../http/fastify-types.ts";
import { invalidField, ProblemError, UNAUTHENTICATED } from "../http/problem.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { hashKey } from "../tokens/program-key.ts";
import { CHOSEN_MAX, COMPETITION_ROUTES } from "./contract.ts";

/** The launcher has long dealt with older ones. */
const STOPPED_MAX = 32;
const NO_OFFERS: LauncherOffers = { offers: [], ofSetting: [], chosen: [], keyed: [] };
const WHY_NOT = {
  setting: "The server's settings name the feeds, so none can be chosen here.",
  real_money: "This book has had real money, so its feeds are set on the server.",
  unavailable: "Nothing runs feeds on this server. Run quorumbook feed next to it.",
};

export function competitionRoutes(app: App, services: Services): void {
  const { competitions, launcher, accounts } = services;

  /** Asking the launcher also makes it look at the choice. */
  async function read() {
    const [choice, hasMoney] = await Promise.all([competitions.choice(), hasRealMoney(services)]);
    const { chosen } = choice;
    const listed = (await launcher?.ask<LauncherOffers>("offers", { chosen }).catch(isAway)) ?? NO_OFFERS;
    const mode = modeOf(launcher !== undefined, listed, hasMoney === true);
    const keyed = [...new Set([...listed.keyed, ...Object.keys(choice.keys)])];
    return { ...listed, mode, keyed, choice, hasMoney };
  }

  async function answer() {
    const { mode, offers, ofSetting, chosen, keyed } = await read();
    const followed = mode === "setting" ? ofSetting : chosen;
    return { mode, offers, followed, keyed, outlines: await competitions.outlines() };
  }

  /** @throws ProblemError unless this competition can be chosen now */
  async function offerOf(id: string, path: string) {
    const { mode, offers, chosen, keyed, choice, hasMoney } = await read();
    if (mode !== "page") throw new ProblemError({ code: "forbidden", detail: WHY_NOT[mode] });
    if (hasMoney === null) throw unanswered("The book");
    const offer = [...offers, ...chosen].find((one) => one.id === id);
    if (offer === undefined) throw invalidField(path, "must be the id of a competition on the list");
    return { offer, hasKey: keyed.includes(offer.service), storedKey: choice.keys[offer.service] };
  }

  serve(app, COMPETITION_ROUTES, {
    "GET /api/auth/competitions": answer,

    "POST /api/auth/competitions/preview": async ({ body: { id, key } }) => {
      const { storedKey } = await offerOf(id, "/id");
      const asked = launcher?.ask<CompetitionPreview>("preview", { id, key: key ?? storedKey });
      return (await asked?.catch(isAway)) as CompetitionPreview;
    },

    "POST /api/auth/competitions": async (request) => {
      const { follow, key, stop } = request.body;
      if ((follow ?? stop) === undefined) throw invalidField("/follow", "is required without stop");
      const { offer, hasKey } = follow === undefined ? {} : await offerOf(follow, "/follow");
      if (offer?.needsKey === true && !hasKey && key === undefined)
        throw invalidField("/key", `is required for ${offer.serviceTitle}`);
      if (changed(await competitions.choice(), offer, key, stop).chosen.length > CHOSEN_MAX)
        throw invalidField("/follow", `would be more than ${CHOSEN_MAX} competitions. Stop one first`);
      const by = byCaller(request, accounts.clock);
      await competitions.choose((before) => changed(before, offer, key, stop), by);
      logAudit(request, { action: "site_changed", userId: by.actor });
      return await answer();
    },

    "PUT /api/auth/competitions/outline": ({ body }) => competitions.putOutline(body),

    "GET /api/auth/feed-accounts": async () => ({ items: await competitions.accounts() }),
  });
}

/** The entry point hides this path. Its response has the services' keys, so it also needs the launcher's token. */
export function feedsOrdersRoute(app: Server, services: Services): void {
  const { competitions, launcher } = services;
  const schema = { hide: true, body: Type.Object({ key: Type.String({ maxLength: 200 }) }) };
  app.post("/internal/feeds", { schema }, async (request): Promise<FeedsOrders> => {
    if ((await launcher?.hasToken(bearerOf(request))) !== true) throw new ProblemError(UNAUTHENTICATED);
    const choice = await competitions.choice();
    const keyEnd = await competitions.endOfKey(hashKey(request.body.key));
    const [account] = await competitions.accounts();
    return {
      ...choice,
      hasRealMoney: choice.chosen.length === 0 ? null : await hasRealMoney(services),
      admin: account?.username ?? null,
      isBlocked: account?.isBlocked === true,
      keyEnd,
      isStopped: await competitions.areStopped(),
    };
  });
}

function modeOf(hasLauncher: boolean, { ofSetting }: LauncherOffers, hasMoney: boolean) {
  if (!hasLauncher) return "unavailable" as const;
  if (ofSetting.length > 0) return "setting" as const;
  return hasMoney ? ("real_money" as const) : ("page" as const);
}

/** A key is kept only while a competition needs it. */
function changed(
  before: StoredChoice,
  offer: CompetitionOffer | undefined,
  key: string | undefined,
  stop: string | undefined,
): StoredChoice {
  const chosen = [...new Set([...before.chosen.filter((id) => id !== stop), ...(offer ? [offer.id] : [])])];
  const keys = {
    ...before.keys,
    ...(offer?.needsKey === true && key !== undefined && { [offer.service]: key }),
  };
  const used = Object.entries(keys).filter(([service]) => chosen.some((id) => id.startsWith(`${service}:`)));
  const stopped = [...before.stopped, ...before.chosen].filter((id) => !chosen.includes(id));
  return { chosen, stopped: stopped.slice(-STOPPED_MAX), keys: Object.fromEntries(used) };
}

/** Null if the book does not answer. */
async function hasRealMoney({ readBook }: Services): Promise<boolean | null> {
  try {
    const rules = await readBook?.<{ payments?: string; hadCashier?: boolean }>("/api/rules", "support");
    return rules === undefined ? null : rules.payments === "cashier" || rules.hadCashier === true;
  } catch (error) {
    if (error instanceof CallError) return null;
    throw error;
  }
}

function isAway(error: unknown): never {
  throw error instanceof CallError ? unanswered("The program that runs the feeds") : error;
}

function unanswered(who: string): ProblemError {
  return new ProblemError({
    code: "overloaded",
    detail: `${who} does not respond. Try again.`,
    retryAfter: 2,
  });
}
