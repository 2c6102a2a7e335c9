// `--brief` only shows that a bench still runs. Its figures mean nothing.

export const IS_BRIEF: boolean = process.argv.includes("--brief");

/** A size or a time of a bench, and the least with which it works. */
export function sized<Size>(full: Size, brief: Size): Size {
  return IS_BRIEF ? brief : full;
}
