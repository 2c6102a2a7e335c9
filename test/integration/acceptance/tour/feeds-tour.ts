// The routes of docs/feeds.md: a feed reports, and is forgotten.
import { expect } from "vitest";
import type { Stop } from "./stop.ts";

export async function tourFeeds({ admin, anyone, name: stop }: Stop): Promise<void> {
  const name = `tour:${stop}`;
  const credit = { text: "Data of the tour", url: "https://tour.example/" };
  const waiting = [{ ref: "1", name: "North – South", reason: "the match was awarded" }];
  expect((await admin.put(`/api/feeds/${name}`, { credit, quotaLeft: 7, waiting })).status).toBe(200);
  expect((await anyone.get("/api/feeds")).body).toEqual({ items: [{ name, credit }] });
  expect((await admin.get("/api/admin/feeds")).body).toMatchObject({
    items: [{ name, quotaLeft: 7, error: null, waiting }],
  });
  expect((await admin.send("DELETE", `/api/feeds/${name}`)).body).toEqual({ items: [] });
}
