import { createRequire } from "node:module";

/**
 * uWebSockets.js is published only on GitHub, so `npm ci` does not bring it. An installed copy that cannot load counts as
 * installed, and so fails its tests.
 */
export function isUwsInstalled(): boolean {
  try {
    createRequire(import.meta.url).resolve("uWebSockets.js");
    return true;
  } catch {
    return false;
  }
}
