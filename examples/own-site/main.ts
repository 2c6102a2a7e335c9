// A fan site with its own users and coins, which adds betting with one key and one tag: see docs/guides/your-own-site.md.
//
//   QUORUMBOOK_URL=http://127.0.0.1:8080 QUORUMBOOK_KEY=qbk_… node examples/own-site/main.ts
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { bookUrl, catchUp, connect, db, transfer } from "./coins.ts";

const port = Number(process.env["PORT"] ?? 3000);

type User = { id: string; name: string; coins: number };

/** This stands in for your own login. Anybody can be Ann here, so the example listens only on this machine. */
function userOf({ headers }: IncomingMessage): User | undefined {
  const id = /\buser=(\d+)/.exec(headers.cookie ?? "")?.[1] ?? "";
  return db.prepare("select * from users where id = ?").get(id) as User | undefined;
}

const page = (user: User | undefined): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Rovers fans</title>
<body style="font-family: system-ui; max-width: 30rem; margin: auto; padding: 1rem">
<h1>Rovers fans</h1>
${
  user
    ? `<form method="post"><p>${user.name}, your wallet has ${user.coins}.
       <button formaction="/deposit">Move 500 in</button> <button formaction="/withdrawal">Move 500 out</button></form>`
    : `<p>Sign in as <a href="/login/1">Ann</a> or <a href="/login/2">Bob</a>.`
}
<script>
  async function bookToken() {
    const response = await fetch("/token", { method: "POST" });
    if (!response.ok) throw new Error("The site gave no token.");
    return await response.json();
  }
</script>
<script type="module" src="${bookUrl}/embed/tag.js" data-ref="derby" data-color="#0f766e" data-token="bookToken"></script>`;

async function tokenOf(user: User | undefined): Promise<string | null> {
  if (user === undefined) return null;
  const decision = await connect().write("POST /api/site/tokens", {
    body: { userId: user.id, name: user.name },
  });
  if (decision.type === "accepted") return decision.value.accessToken;
  if (decision.problem.code === "user_blocked") return null;
  throw new Error(decision.problem.detail);
}

async function serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const [user, route] = [userOf(request), `${request.method} ${request.url}`];
  try {
    if (route === "GET /") return void response.setHeader("content-type", "text/html").end(page(user));
    if (route === "POST /token") return void response.end(JSON.stringify(await tokenOf(user)));
    const login = /^GET \/login\/(\d+)$/.exec(route)?.[1];
    if (login) response.setHeader("set-cookie", `user=${login}; Path=/; HttpOnly; SameSite=Strict`);
    else if (user && route === "POST /deposit") await transfer(user.id, "deposit", 500);
    else if (user && route === "POST /withdrawal") await transfer(user.id, "withdrawal", 500);
    else return void response.writeHead(404).end();
    response.writeHead(303, { location: "/" }).end();
  } catch (error) {
    response.writeHead(500).end(String(error));
  }
}

const question = { ref: "derby", question: "Who wins the derby?", outcomes: ["Rovers", "Draw", "United"] };
const asked = await connect().write("POST /api/games", { body: { ...question, odds: "moving" } });
if (asked.type !== "accepted") throw new Error(asked.problem.detail);
const server = createServer((request, response) => void serve(request, response));
server.listen(port, "127.0.0.1", () => console.log(`The site is at http://127.0.0.1:${port}`));

for (; ; await sleep(2_000)) await catchUp().catch(console.error);
