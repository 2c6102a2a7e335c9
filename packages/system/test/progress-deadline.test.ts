import { once } from "node:events";
import { createServer } from "node:http";
import { expect, onTestFinished, test, vi } from "vitest";
import { ProgressDeadline } from "../src/supervisor/progress-deadline.ts";

test.each([
  ["makes progress", [1, 2, 3, 4, 5, 6], -1],
  ["hangs", [1, 2, 2, 2, 2, 2], 4],
  ["keeps crashing at the same point", [1, 2, 1, 2, 1, 2], 4],
])("the deadline of a node that %s", async (_, counts, passesAt) => {
  let minute = 0;
  const server = createServer((_request, response) =>
    response.writeHead(503, { "book-progress": counts[minute - 1] }).end(),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const clock = vi.spyOn(performance, "now").mockImplementation(() => minute * 60_000);
  onTestFinished(() => void [clock.mockRestore(), server.close()]);
  const readyUrl = `http://127.0.0.1:${(server.address() as { port: number }).port}/readyz`;
  const deadline = new ProgressDeadline([{ spec: { readyUrl } } as never]);
  const passed = [];
  for (minute = 1; minute <= counts.length; minute++) passed.push(await deadline.hasPassed());
  expect(passed.indexOf(true)).toBe(passesAt);
});
