// The servers' CPU time for a bet from each recorded HTTP client, next to that for our own client's.
import {
  RECORDED_CLIENTS,
  type RecordedClient,
  recordedBet,
} from "../../packages/entry-point/test/support/recorded-clients.ts";
import { withDoor } from "../lib/behind-door.ts";
import { sized } from "../lib/brief.ts";
import { cpuUsOf } from "../lib/cpu-time.ts";
import { type Row, rowOf } from "../lib/report.ts";
import { betsOn, OddsSeen } from "../load/bets.ts";
import { freshKey, makeBettors, openGames } from "../load/bettors.ts";
import { HttpConnection } from "../load/http-connection.ts";

const ROUNDS = sized(7, 1);
const CONNECTIONS = 64;
const BETS_EACH = sized(40, 4);

export function benchClients(): Promise<Row[]> {
  return withDoor(async ({ cluster, door }) => {
    const tokens = await makeBettors(cluster, CONNECTIONS);
    const games = await openGames((await cluster.roles()).leader, 100);
    const next = betsOn(games, tokens.length, "any", new OddsSeen());
    const betAs = async (client: RecordedClient): Promise<void> => {
      const connection = await HttpConnection.open(door.port);
      for (let sent = 0; sent < BETS_EACH; sent++) {
        const { bettor, body } = next();
        const request = recordedBet(client, tokens[bettor]!, freshKey(), body);
        const status = await new Promise<number>((resolve) => connection.ask(request, resolve));
        if (status !== 201) throw new Error(`a bet from ${client} got ${status}`);
      }
      connection.close();
    };
    const servers = [...cluster.nodes, door];
    const samples = new Map(
      Object.keys(RECORDED_CLIENTS).map((name): [RecordedClient, number[]] => [name as RecordedClient, []]),
    );
    // The first round only warms up.
    for (let round = -1; round < ROUNDS; round++) {
      for (const [client, times] of samples) {
        const before = cpuUsOf(servers);
        await Promise.all(Array.from({ length: CONNECTIONS }, () => betAs(client)));
        if (round >= 0) times.push((cpuUsOf(servers) - before) / (CONNECTIONS * BETS_EACH));
      }
    }
    return [...samples].map(([client, times]) =>
      rowOf(`http.cpu_us_per_bet.from_${client}`, "µs", times, undefined, samples.get("own")),
    );
  });
}
