// The kernel by itself, for Quorumbook's own packages: re-exports only. The package `quorumbook` does not publish this entry.

export * from "./base/units.ts";
export { BOOK_VERSION } from "./base/versions.ts";
export * from "./plain-book.ts";
export type { BetView, GameView } from "./views.ts";
