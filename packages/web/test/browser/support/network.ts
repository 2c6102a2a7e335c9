import type { CDPSession } from "playwright-core";

/** Counts what a page receives from now on: answers as they are compressed, with their headers, and socket messages. */
export async function countBytes(devTools: CDPSession): Promise<() => number> {
  let bytes = 0;
  devTools.on("Network.loadingFinished", ({ encodedDataLength }) => (bytes += encodedDataLength));
  devTools.on("Network.webSocketFrameReceived", ({ response }) => (bytes += response.payloadData.length));
  await devTools.send("Network.enable");
  return () => bytes;
}
