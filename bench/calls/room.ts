// The routes that only a room has. The large room has all the guests that one code admits.
import { sized } from "../lib/brief.ts";
import { programOf } from "../lib/program-of.ts";
import { Session } from "./routes.ts";
import { PASSES } from "./samples.ts";
import { type Caller, ServedBook } from "./served-book.ts";

const GUESTS = sized(50, 3);
const WELCOME = 10_000;

export async function timeRoom(scale: number): Promise<Session> {
  process.stderr.write(`the room at ${scale} times its size\n`);
  return await ServedBook.with(programOf("main"), async (served) => {
    const session = new Session(served);
    const key = /#host=([\w.-]+)/.exec(await served.start("--room", "--host", "127.0.0.1"))?.[1];
    session.admin = {
      token: (await session.call("POST /api/auth/room/host", { body: { key } }))?.accessToken,
    };
    const invitation = (await session.call("PUT /api/auth/room/code", { body: { open: true } }))?.code;
    const [guests, userIds]: [Caller[], string[]] = [[], []];
    while (guests.length < GUESTS * scale) {
      const body = { invitation, shownName: `Guest ${guests.length}` };
      const { user } = (await session.call("POST /api/auth/room/join", { body })) ?? {};
      userIds.push(user?.id);
      const again = { as: { cookie: session.cookie ?? "" }, body: { username: user?.username } };
      guests.push({ token: (await session.call("POST /api/auth/room/return", again))?.accessToken });
    }
    for (let pass = 0; pass < PASSES; pass++) {
      session.phase = "write";
      const { id } =
        (await session.call("POST /api/games", { body: { odds: "pool", depth: undefined } })) ?? {};
      // In each pass another guest stakes everything, and loses.
      for (const [at, as] of guests.entries()) {
        const slip = at === pass ? { outcome: "opt2", stake: WELCOME } : { outcome: "opt1", stake: 100 };
        await session.call("POST /api/bets", { as, body: { gameId: id, ...slip } });
      }
      for (const action of ["close", "settle"]) await session.call(`POST /api/games/{id}/${action}`, { id });
      await session.call("POST /api/room/refill", { as: guests[pass]!, body: {} });
      const removed = userIds.at(-1 - pass)!;
      await session.call("PATCH /api/auth/users/{id}", { id: removed, body: { disabled: true } });
      for (const phase of ["after a write", "warm"] as const) {
        session.phase = phase;
        await session.call("GET /api/room", { as: guests[0]! });
        await session.call("GET /api/auth/room/code");
        await session.call("GET /api/auth/room/removed");
      }
      session.phase = "write";
      const back = { id: removed, body: { disabled: false } };
      await session.call("PATCH /api/auth/users/{id}", back, "PATCH /api/auth/users/{id}?let back in");
    }
    return session;
  });
}
