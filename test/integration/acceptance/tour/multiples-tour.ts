// The routes and messages of docs/reference/accumulators.md and docs/reference/match-model.md: two doubles, one whose sale is undone, and one voided.
import { assertNo } from "@quorumbook/test-support";
import { expect } from "vitest";
import * as form from "../support/forms.ts";
import { expectRefusal } from "../support/http.ts";
import { newKey } from "../support/people.ts";
import { expectForm, object } from "../support/shape.ts";
import { Socket } from "../support/socket.ts";
import { messages } from "../suites/sockets.ts";
import { holds, wrote } from "./routes-tour.ts";
import type { Stop } from "./stop.ts";

const reason = "Agreed with the head trader";
const RESULT = { type: "1x2", odds: [1.95, 3.6, 4.1] };

export async function tourMultiples(stop: Stop): Promise<void> {
  const { admin, bettor, name, logBook } = stop;
  await using socket = await Socket.open(stop.node.wsPort);
  await socket.ask({ type: "authenticate", token: stop.bettorToken }, "authenticated");
  const model = { from: [RESULT], markets: [{ type: "bothScore" }], overroundBp: 500 };
  const { markets } = (await admin.post<{ markets: object[] }>("/api/admin/model", model)).body;
  expectRefusal(
    await admin.post("/api/admin/model", {
      ...model,
      from: [
        { ...RESULT, odds: [90, 1.001, 90] },
        { type: "total", line: 2.5, odds: [1.1, 9] },
      ],
    }),
    422,
    "no_fit",
  );
  const fixtures = [1, 2].map((number) => ({
    ref: `${name}-leg-${number}`,
    competition: "County Cup",
    participants: [`Home ${number}`, `Away ${number}`],
    startsAt: "2099-01-01T15:00:00Z",
    markets,
  }));
  const imported = await admin.post<{ items: { gameIds: [number] }[] }>("/api/fixtures", { fixtures });
  const picked = imported.body.items.map(({ gameIds }) => ({
    picks: [{ gameId: gameIds[0], outcome: "opt1" }],
  }));
  wrote(await admin.post("/api/admin/multiples/fund", { amount: 1_000, reason }), 200, form.book);

  expectRefusal(
    await bettor.post("/api/multiples/preview", { legs: [picked[0], picked[0]] }),
    422,
    "not_combinable",
  );
  const { legs } = (await bettor.post<{ legs: object[] }>("/api/multiples/preview", { legs: picked })).body;
  const booked = object({ multiple: form.multiple, balance: form.money, seq: form.count });
  const place = async (): Promise<number> => {
    const placed = await bettor.post<{ multiple: { id: number } }>(
      "/api/multiples",
      { stake: 100, legs },
      { key: newKey() },
    );
    wrote(placed, 201, booked);
    return placed.body.multiple.id;
  };
  const [sold, voided] = [`/api/multiples/${await place()}`, `/api/admin/multiples/${await place()}`];
  holds(await bettor.get("/api/multiples?status=open"), 200, form.page(form.multiple));
  holds(await bettor.get(sold), 200, form.multiple);
  holds(await bettor.get(`${sold}/receipt`), 200, form.receipt);
  holds(await admin.get("/api/admin/multiples?limit=2"), 200, form.page(form.multiple));
  const one = await admin.get<{ userId: string; cashOut: object }>(voided);
  const { cashOut, ...body } = one.body;
  holds({ ...one, body }, 200, form.multiple);
  expect(cashOut).toHaveProperty("price");
  holds(await admin.get(`${voided}/receipt`), 200, form.receipt);
  const tried = await admin.post(`/api/admin/users/${body.userId}/multiples/preview`, { legs: picked });
  expect(tried.body).toHaveProperty("lines", 1);
  const picks = picked.flatMap((leg) => leg.picks);
  const caps = await bettor.post("/api/caps", { picks });
  expect(caps.body).toEqual({ picks: picks.map((pick) => Object.assign({ cap: expect.any(Number) }, pick)) });
  expect((await admin.post(`/api/admin/users/${body.userId}/caps`, { picks })).body).toEqual(caps.body);
  expect((await admin.get("/api/admin/multiples/exposure")).body).toHaveProperty("results.0.reserved");
  const quote = await bettor.get(`${sold}/cash-out`);
  wrote(await bettor.post(`${sold}/cash-out`, quote.body, { key: newKey() }), 200, booked);
  wrote(await admin.post(`${voided}/void`, { reason }), 200, object({ multiple: form.multiple }));
  const undoing = `${sold.replace("/api/", "/api/admin/")}/void-sale`;
  wrote(await admin.post(undoing, { reason }), 200, object({ multiple: form.multiple }));
  await socket.settle();
  assertNo("gap in a stream", () =>
    expect(socket.all("multipleConfirmed", "multipleSettled")).toHaveLength(5),
  );
  for (const message of socket.inbox) {
    logBook.heard.add(message.type);
    expectForm(message, messages[message.type]!);
  }
}
