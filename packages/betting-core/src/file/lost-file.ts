// Tells a lost book from a first start. A book's file is created before its lock folder, and is empty until the book begins.

import { existsSync, realpathSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import * as read from "../bookmaker/readers.ts";

export const PATH_MAX = 4096;

function markOf(path: string): string {
  return join(`${realpathSync(path)}-lock`, "begun");
}

/** Lets a file that has been emptied be noticed. */
export function markAsBegun(path: string): void {
  if (!existsSync(markOf(path))) writeFileSync(markOf(path), "");
}

/** @returns what is left of a book that the file has lost, or undefined */
export function traceOfLostBook(path: string): string | undefined {
  // In this order, the first start of another process is no loss.
  const beside = ["-lock", "-journal", ".replaced-1"].map((ending) => path + ending).find(existsSync);
  if (!existsSync(path)) return beside;
  return existsSync(markOf(path)) && statSync(path).size === 0 ? markOf(path) : undefined;
}

/** Lets a new book begin where the file of one was lost or deleted. It does nothing while the book exists. */
export function forgetLostBook(options: { readonly file: string }): void {
  const { file } = read.argumentOf("forgetLostBook", options, {
    file: (value, name) => read.text(value, name, PATH_MAX),
  });
  if (traceOfLostBook(file) === undefined) return;
  writeFileSync(file, "", { flag: "a", mode: 0o600 });
  rmSync(markOf(file), { force: true });
}
