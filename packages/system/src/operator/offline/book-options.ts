import { getRandomValues } from "node:crypto";
import type { BookOptions } from "@quorumbook/betting-core";

/** Bettors choose the keys in a log. A random secret keeps them from slowing the book's hash tables. */
export const BOOK_OPTIONS: BookOptions = { secret: getRandomValues(new Uint32Array(4)) };
