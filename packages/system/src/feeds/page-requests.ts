// What auth-server asks the launcher for the Club page: the list of competitions, and a first look at one.
import type { CompetitionOffer, CompetitionPreview, LauncherOffers } from "@quorumbook/server-kit";
import {
  type Competition,
  competitionOf,
  competitionsAt,
  overHttp,
  previewCompetition,
  SERVICES,
  type Transport,
} from "@quorumbook/sources";
import { CommandError } from "../lib/command-error.ts";
import { readFeeds, withKeys } from "./feed-settings.ts";

/** For all requests of a preview. The gateway waits only seven seconds, and would then blame the club's server. */
const PREVIEW_MS = 5_000;

export function offersFor(chosen: readonly string[], env: NodeJS.ProcessEnv): LauncherOffers {
  const words = (env["QUORUMBOOK_FEEDS"] ?? "").replace("--in-play", "");
  const ofSetting = (words === "" ? [] : readFeeds([words], env)).map(({ service, competition }) => {
    const id = `${service.name}:${competition.replaceAll("/", ":")}`;
    return (
      competitionOf(id) ?? { id, name: competition, region: "", isTournament: false, service, results: "" }
    );
  });
  return {
    offers: competitionsAt(Date.now()).map(offerOf),
    ofSetting: ofSetting.map(offerOf),
    chosen: chosen.flatMap((id) => competitionOf(id) ?? []).map(offerOf),
    keyed: SERVICES.filter(({ settings }) => env[`${settings}_KEY`]?.trim()).map(({ name }) => name),
  };
}

/** @param key wins over that of the settings */
export async function previewFor(
  id: string,
  key: string | undefined,
  env: NodeJS.ProcessEnv,
): Promise<CompetitionPreview> {
  const { service } = competitionOf(id) ?? {};
  if (service === undefined) throw new CommandError("that competition is not on the list");
  const settings = withKeys(env, key === undefined ? {} : { [service.name]: key });
  if (service.needsKey && !settings[`${service.settings}_KEY`]?.trim())
    return { problem: "no_key", first: [], coming: 0, awaited: 0, teams: 0, overdue: 0 };
  const [feed] = readFeeds([id], settings) as [ReturnType<typeof readFeeds>[number]];
  const deadline = performance.now() + PREVIEW_MS;
  const transport: Transport = (...request) =>
    overHttp(feed.url, { ...feed, timeoutMs: Math.max(0, Math.ceil(deadline - performance.now())) })(
      ...request,
    );
  return await previewCompetition({ ...feed, transport }, Date.now());
}

function offerOf({ service, ...competition }: Competition): CompetitionOffer {
  return { ...competition, service: service.name, serviceTitle: service.title, needsKey: service.needsKey };
}
