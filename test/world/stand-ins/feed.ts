import { createServer } from "node:http";
import { Host } from "../runtime/host.ts";
import { world } from "../runtime/world.ts";

/** A source of matches, in the format of openfootball. */
export class Feed extends Host {
  readonly url = "http://feed.example";
  /** The address of each request so far. */
  readonly askers: string[] = [];
  isFailing = false;
  readonly #matches: object[] = [];

  constructor() {
    super("feed");
    world.names.set("feed.example", () => [this.address]);
    this.addMatch();
    this.spawn("feed", () =>
      createServer(({ socket }, response) => {
        this.askers.push(socket.remoteAddress ?? "");
        response.writeHead(this.isFailing ? 503 : 200, { "content-type": "application/json" });
        response.end(JSON.stringify({ name: "Invented League 2026/27", matches: this.#matches }));
      }).listen(80),
    );
  }

  /** @returns the name of its home team */
  addMatch(): string {
    const number = this.#matches.length + 1;
    const [team1, team2] = [`North ${number}`, `South ${number}`];
    this.#matches.push({ round: "Matchday 1", date: "2027-01-10", time: "15:00", team1, team2 });
    return team1;
  }
}
