// The routes of docs/guides/safer-gambling.md: a break reaches a second account, and is lifted.
import { expect } from "vitest";
import type { Stop } from "./stop.ts";

const reason = "Checked against the identity documents";

export async function tourPersons({ admin, bettor, operator }: Stop): Promise<void> {
  const { userId } = (await bettor.get<{ userId: string }>("/api/balance")).body;
  const { userId: otherId } = (await operator.get<{ userId: string }>("/api/balance")).body;
  const [own, other] = [`/api/admin/users/${userId}`, `/api/admin/users/${otherId}`];
  const until = new Date(Date.now() + 3_600_000).toISOString();
  await admin.put("/api/admin/rules", { linkAccounts: true, reason });
  expect((await admin.post(`${own}/link`, { otherId, reason })).body).toMatchObject({ accounts: [otherId] });
  await admin.post(`${other}/break`, { until, reason });
  expect((await admin.get(`${own}/person`)).body).toMatchObject({ breaks: [{ userId: otherId, until }] });
  expect((await bettor.post("/api/limits/confirm", { what: "review" })).body).toMatchObject({
    excludedUntil: until,
  });
  const lifted = await admin.post(`${other}/lift-break`, { by: "staff", until, reason });
  expect(lifted.body).toMatchObject({ breaks: [] });
  expect((await admin.post(`${own}/unlink`, { reason })).body).toMatchObject({ accounts: [] });
  await admin.put("/api/admin/rules", { linkAccounts: false, reason });
}
