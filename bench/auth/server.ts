// auth-server in its own process. It sends its port, answers "watch" with "watching", and answers "delay" with the
// delay of its event loop in milliseconds.
import { monitorEventLoopDelay } from "node:perf_hooks";
import { createAuthServer, readConfig } from "@quorumbook/auth-server";

/** The sampling interval. The histogram includes it in every sample. */
const RESOLUTION_MS = 1;

const server = await createAuthServer({
  config: readConfig(process.env),
  logger: false,
  onFatal(error) {
    throw error;
  },
});
// No node runs here, and a new database takes no sign-up before one has reported.
await server.app.inject({ method: "POST", url: "/internal/book", payload: { customers: [] } });
await server.app.listen({ host: "127.0.0.1", port: 0 });
const address = server.app.server.address();
if (address === null || typeof address === "string") throw new Error("the server has no port");

const histogram = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
histogram.enable();
const milliseconds = (nanoseconds: number) => Math.max(0, nanoseconds / 1e6 - RESOLUTION_MS);
process.on("message", (message) => {
  if (message === "watch") {
    histogram.reset();
    process.send?.("watching");
  } else if (message === "delay") {
    process.send?.({ p99: milliseconds(histogram.percentile(99)), max: milliseconds(histogram.max) });
  }
});
// Exit with the parent.
process.on("disconnect", () => {
  server.close().then(
    () => process.exit(0),
    () => process.exit(1),
  );
});
process.send?.({ port: address.port });
