// What a site's back end and its users' pages call, in a site's book that has just been restored.
import { customer } from "../big-day/day.ts";
import { type BuiltBook, SITE } from "./books.ts";
import { Session } from "./routes.ts";
import { PASSES } from "./samples.ts";
import { FIRST_CALM_MS, type ServedBook } from "./served-book.ts";

export async function timeSite(served: ServedBook, book: BuiltBook): Promise<Session> {
  const session = new Session(served);
  await served.restore(book);
  const siteKey = await served.siteKey();
  await served.start();
  await served.calm(FIRST_CALM_MS);
  session.admin = { token: siteKey };
  // The other books time most of these routes too, so a refusal would go unnoticed.
  const call: Session["call"] = async (route, request, label = route) => {
    const answer = await session.call(route, request, label);
    if (answer === undefined) throw new Error(`${label}: ${session.refusals.get(label)}`);
    return answer;
  };
  const { restore } = await call("GET /api/admin/restore");
  await call("POST /api/site/end-hold", { body: { lacksUntil: restore.lacksUntil } });
  const signIn = async (userId: string, label: string) => ({
    token: (await call("POST /api/site/tokens", { body: { userId } }, `POST /api/site/tokens?${label}`))
      .accessToken,
  });
  session.customer = await signIn(customer(0), "a new name");
  const readAll = async (): Promise<void> => {
    for (const [route, query] of [
      ["GET /api/site/leaderboard", "competition=Cup+1"],
      ["GET /api/site/leaderboard", "limit=50"],
      ["GET /api/table", "competition=Cup+2"],
      ["GET /api/site/users", "limit=50"],
      ["GET /api/site/users", `ids=${customer(0)}`],
      ["GET /api/games", "ref=question-1"],
      ["GET /api/games", "competition=Cup+1"],
      ["GET /api/games", "competition=Nowhere"],
    ] as const) {
      const as = route === "GET /api/table" ? session.admin : undefined;
      await call(route, { query, ...(as && { as }) }, `${route}?${query}`);
    }
  };
  session.phase = "after a start";
  await readAll();
  session.phase = "warm";
  for (let pass = 0; pass < PASSES; pass++) await readAll();
  for (let pass = 0; pass < PASSES; pass++) {
    session.phase = "write";
    const userId = `newcomer-${pass}`;
    await signIn(userId, "a new user");
    const as = await signIn(userId, "again");
    const move = (kind: string, amount: number) =>
      call("POST /api/admin/payments", { body: { userId, kind, amount, reference: `${kind}-${pass}` } });
    await move("deposit", SITE.stake);
    await call("POST /api/admin/users/{id}/credit", { id: userId, body: { amount: SITE.stake } });
    for (const competition of ["Cup 1", "Cup 2"]) {
      const body = { ref: `${competition.at(-1)}-${pass}`, competition, odds: "moving", depth: undefined };
      const { id } = await call("POST /api/games", { body });
      const slip = { gameId: id, outcome: "opt1", stake: SITE.stake / 2, odds: 1.01, accept: "any" };
      await call("POST /api/bets", { as, body: slip });
      await call("POST /api/games/{id}/close", { id });
      await call("POST /api/games/{id}/settle", { id, body: { winner: "opt2" } });
    }
    await move("withdrawal", SITE.stake);
    session.phase = "after a write";
    await readAll();
    session.phase = "write";
    for (const method of ["PUT", "DELETE"]) await call(`${method} /api/site/users/{id}`, { id: userId });
  }
  const voided = await served.request("POST", "/api/games/1/void", session.admin, {});
  if (voided.status !== 200) throw new Error(`the void was answered with ${voided.text}`);
  session.samples.add("POST /api/games/{id}/void?with many cash-outs", "write", { ...voided, bytes: 0 });
  session.samples.add("the work in the background", "after a write", await served.calm());
  return session;
}
