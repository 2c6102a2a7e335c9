// A node with short ways to set up what a write needs. With two admins, Bob approves every step that asks for it.
import { expect } from "vitest";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { type Answer, type Call, freshKey } from "../support/memory-node.ts";

/** The method and the path, the body, and the user if it is not the admin. */
export type Write = readonly [request: string, body?: unknown, as?: string | undefined];

/** The fields that the tests read from one response or another. */
export interface Body extends Record<"bet" | "multiple" | "payment", { readonly id: number }> {
  readonly id: number;
  readonly priceVersion: number;
  readonly previewHash: string;
  readonly outcomes: readonly [{ readonly odds: number }];
  readonly items: readonly [Record<"id" | "fixtureId" | "creditId", number> & { readonly gameIds: [number] }];
}

export const reason = "A test";
export const BOB = { as: "bob", role: "admin" };

export class Scene extends MatchDay {
  get book() {
    return this.node.node.services.machine.book;
  }

  /** All that a write can change, except the records of keys. The leader's duties come first, so that none runs later. */
  async state() {
    await this.node.catchUp();
    const inbox = this.book.inbox.approvals(this.node.log.now() as never).map(({ id }) => id);
    return { ...this.book.digestParts(), requests: inbox, version: this.book.version };
  }

  send([request, body, as = "admin"]: Write, key = freshKey(), call: Call = {}): Promise<Answer> {
    const [method = "", url = ""] = request.split(" ");
    return this.node.call(method, url, { as, body, key, ...call });
  }

  approve(write: Write, asked: Answer): Promise<Answer> {
    expect(asked.body["code"], asked.text).toBe("second_person_required");
    const headers = { "book-approval": String(asked.body["approval"]) };
    return this.send(write, freshKey(), { ...BOB, headers });
  }

  async giveUp([request, , as = "admin"]: Write, key: string, ageMs = 0, call: Call = {}) {
    const answer = await this.send(
      [`POST /api/requests/${key}/give-up`, { request, ageMs }, as],
      freshKey(),
      call,
    );
    expect(answer.status, answer.text).toBe(200);
    return answer.body;
  }

  /** Returns the body of the response. */
  async must(...write: Write): Promise<Body> {
    let answer = await this.send(write);
    if (answer.body["code"] === "second_person_required") answer = await this.approve(write, answer);
    expect(answer.status, `${write[0]}: ${answer.text}`).toBeLessThan(300);
    return answer.body as unknown as Body;
  }

  async customer(): Promise<string> {
    const name = freshKey();
    await this.must("GET /api/balance", undefined, name);
    return name;
  }

  /** A game with quoted odds, unless the fields say otherwise. */
  async game(fields: object = { odds: [1.9, 1.9] }) {
    const body = { question: freshKey(), outcomes: ["Yes", "No"], ...fields };
    const { id } = await this.must("POST /api/games", body);
    return { id, path: `/api/games/${id}` };
  }

  /** A match of two new teams. */
  async fixture(fields: object = {}) {
    const match = this.match({ participants: [`A ${freshKey()}`, `B ${freshKey()}`], ...fields });
    const { items } = await this.must("POST /api/fixtures", { fixtures: [match] });
    expect(items).toMatchObject([{ result: "created" }]);
    const [{ fixtureId: id, gameIds }] = items;
    return { id, match, path: `/api/fixtures/${id}`, gameId: gameIds[0], game: `/api/games/${gameIds[0]}` };
  }

  async playedFixture() {
    const fixture = await this.fixture();
    await this.single(fixture.gameId);
    await this.pass(4 * HOUR);
    return fixture;
  }

  async single(gameId: number) {
    const user = await this.customer();
    const body = { gameId, outcome: "opt1", stake: 1_000, odds: 1.9, accept: "any" };
    const { bet } = await this.must("POST /api/bets", body, user);
    return { id: bet.id, user, body };
  }

  async multiple() {
    await this.must("POST /api/admin/multiples/fund", { amount: 100_000, reason });
    const [user, ...matches] = [await this.customer(), await this.fixture(), await this.fixture()];
    const legs = matches.map(({ gameId }) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 1.95 }));
    const body = { stake: 500, legs };
    const { multiple } = await this.must("POST /api/multiples", body, user);
    return { id: multiple.id, user, body };
  }

  /** A payment that waits for the cashier. */
  async payment(kind: "deposit" | "withdrawal", amount = 500) {
    const user = await this.customer();
    if (amount > 10_000) await this.must(`POST /api/admin/users/${user}/credit`, { amount, reason });
    const { payment } = await this.must(`POST /api/${kind}s`, { amount }, user);
    return { id: payment.id, user, path: `/api/admin/payments/${payment.id}` };
  }

  async team() {
    const name = `Team ${freshKey()}`;
    await this.fixture({ participants: [name, `Other ${freshKey()}`] });
    const { items } = await this.must(`GET /api/teams?q=${encodeURIComponent(name)}`);
    return { id: items[0].id, name, path: `/api/teams/${items[0].id}` };
  }
}
