// A bench's results as a table and as JSON.
import { spawnSync } from "node:child_process";

export interface Row {
  /** Dotted: starts with the bench's name, and includes the unit unless that is obvious. */
  readonly name: string;
  /** Median of the runs. */
  readonly value: number;
  readonly unit: string;
  /** Greatest minus least of the runs. */
  readonly spread?: number;
  /** The machine's limit, measured in the same run. */
  readonly limit?: number;
  /** Value divided by limit; in `compare`, by peer. */
  readonly ratio?: number;
  /** The least and the greatest ratio of a pair. */
  readonly ratios?: readonly [number, number];
  /** The other system's value in the same run. */
  readonly peer?: number;
  /** Further columns, by their headings. */
  readonly more?: Readonly<Record<string, number | string>>;
}

/** Summarises the samples of several runs, with those of the limit and the peer. */
export function rowOf(
  name: string,
  unit: string,
  samples: readonly number[],
  limits?: readonly number[],
  peers?: readonly number[],
): Row {
  const value = median(samples);
  const limit = limits && median(limits);
  return {
    name,
    value: short(value),
    unit,
    spread: short(Math.max(...samples) - Math.min(...samples)),
    ...(limit !== undefined && { limit: short(limit), ratio: short(value / limit) }),
    ...(peers !== undefined && { peer: short(median(peers)) }),
  };
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? Number.NaN) + upper) / 2;
}

export function table(rows: readonly Row[]): string {
  const headings = [...new Set(rows.flatMap(({ more = {} }) => Object.keys(more)))];
  const cells = [
    ["", "median", "unit", "spread", "limit", "ratio", "peer", ...headings],
    ...rows.map(({ name, value, unit, spread = "", limit = "", ratio = "", ratios, peer = "", more }) =>
      [
        name,
        value,
        unit,
        spread,
        limit,
        ratios ? `${ratio} (${ratios.join(" to ")})` : ratio,
        peer,
        ...headings.map((heading) => more?.[heading] ?? ""),
      ].map(String),
    ),
  ];
  const widths =
    cells[0]?.map((_, column) => Math.max(...cells.map((line) => line[column]?.length ?? 0))) ?? [];
  const lines = cells.map((line) =>
    line
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join("  ")
      .trimEnd(),
  );
  return `${lines.join("\n")}\n`;
}

export function jsonLine(bench: string, rows: readonly Row[]): string {
  const git = spawnSync("git", ["rev-parse", "--short", "HEAD"], { encoding: "utf8" });
  const commit = git.status === 0 ? git.stdout.trim() : null;
  return JSON.stringify({ bench, commit, node: process.version, rows });
}

/** Four digits: more would be noise. */
export function short(value: number): number {
  return Number(value.toPrecision(4));
}
