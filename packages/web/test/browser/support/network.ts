import type { CDPSession, Page } from "playwright-core";

/** Counts what a page receives from now on: answers as they are compressed, with their headers, and socket messages. */
export async function countBytes(devTools: CDPSession): Promise<() => number> {
  let bytes = 0;
  devTools.on("Network.loadingFinished", ({ encodedDataLength }) => (bytes += encodedDataLength));
  devTools.on("Network.webSocketFrameReceived", ({ response }) => (bytes += response.payloadData.length));
  await devTools.send("Network.enable");
  return () => bytes;
}

/** Resolves when a node has answered the page's naming of at least so many markets, which ends a first load. */
export function untilFollowing(page: Page, markets: number): Promise<void> {
  const read = (payload: string | Buffer) =>
    JSON.parse(String(payload)) as { type: string; games: unknown[] };
  return new Promise((resolve) => {
    page.on("websocket", (socket) => {
      const unanswered: number[] = [];
      socket.on("framesent", ({ payload }) => {
        const { type, games } = read(payload);
        if (type === "show") unanswered.push(games.length);
      });
      socket.on("framereceived", ({ payload }) => {
        if (read(payload).type === "games" && (unanswered.shift() ?? 0) >= markets) resolve();
      });
    });
  });
}
