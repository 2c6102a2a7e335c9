// The routes of docs/guides/teams.md: a team gets an alias and loses it, and so does its competition.
import { expect } from "vitest";
import type { Stop } from "./stop.ts";

export async function tourTeams({ admin, anyone, name: stop }: Stop): Promise<void> {
  const [home, away, competition] = ["Harbour", "Summit", "Shield"].map((name) => `${name} ${stop}`);
  const startsAt = new Date(Date.now() + 3_600_000).toISOString();
  const fixtures = [{ ref: `teams-${stop}`, competition, participants: [home, away], startsAt }];
  expect((await admin.post("/api/fixtures", { fixtures })).status).toBe(200);
  const firstId = async (list: string, q: string | undefined): Promise<number> => {
    const { body } = await anyone.get(`/api/${list}?q=${encodeURIComponent(q ?? "")}`);
    return (body as { items: [{ id: number }] }).items[0].id;
  };
  const team = `/api/teams/${await firstId("teams", home)}`;
  const alias = { name: `Docks ${stop}`, reason: "The feed uses another name" };
  expect((await admin.send("PATCH", team, { shortName: "Port" })).body).toMatchObject({ shortName: "Port" });
  expect((await admin.post(`${team}/join`, alias)).body).toMatchObject({ name: home, aliases: [alias.name] });
  expect((await admin.post(`${team}/part`, alias)).body).toMatchObject({ name: alias.name });
  const ratings = [{ name: home, points: 1650 }];
  expect((await admin.put("/api/ratings", { ratings })).body).toEqual({ changed: true });
  const { teams } = (await anyone.get("/api/ratings")).body as { teams: { name: string }[] };
  expect(teams.find(({ name }) => name === home)).toMatchObject({ rating: { points: 1650 } });
  const sameAs = await firstId("competitions", competition);
  expect((await admin.put("/api/competitions", { ...alias, sameAs })).body).toMatchObject({ id: sameAs });
  expect((await anyone.get(`/api/fixtures/${await firstId("fixtures", home)}/form`)).body).toEqual({
    lastResults: [[], []],
    standings: [],
  });
}
