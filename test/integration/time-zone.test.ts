// Which names a book takes for its time zone.
import { expect, test } from "vitest";
import { bookOnAClock } from "./sources/book-on-a-clock.ts";

test("a book keeps an ambiguous zone that it has, and takes no new one", async () => {
  await using book = await bookOnAClock({ rules: { timeZone: "BST" } });
  const set = async (timeZone: string) =>
    (await book.run(["rules", "set", JSON.stringify({ timeZone }), "--reason", "A test"])).error;
  expect(await set("BST")).toBeUndefined();
  expect(String(await set("EST"))).toContain("must name a place such as Europe/London");
  for (const clear of ["Singapore", "CET", "GMT"]) expect(await set(clear)).toBeUndefined();
  expect(String(await set("BST"))).toContain("must name a place");
});
