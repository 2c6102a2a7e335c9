/**
 * What instrumented code calls. At most one mutant is on. Each call also notes the mutants that would have changed its
 * value: only a test in which that happens can kill them.
 */
export class Switches {
  on = -1;
  readonly #felt: Uint8Array;

  constructor(mutants: number) {
    this.#felt = new Uint8Array(mutants);
  }

  /** Returns the mutants that would have changed a value since the last call. */
  takeFelt(): number[] {
    const ids: number[] = [];
    for (let id = this.#felt.indexOf(1); id >= 0; id = this.#felt.indexOf(1, id + 1)) ids.push(id);
    this.#felt.fill(0);
    return ids;
  }

  /** The mutant `id` makes the condition false, and the next one makes it true. */
  condition(id: number, value: unknown): unknown {
    return this.#turns(value ? id : id + 1) ? !value : value;
  }

  compare(id: number, operator: "<" | "<=" | ">" | ">=", left: number, right: number): boolean {
    if (left === right) return (operator.length === 2) !== this.#turns(id);
    return operator.startsWith("<") ? left < right : left > right;
  }

  value(id: number, value: unknown): unknown {
    return value !== undefined && this.#turns(id) ? undefined : value;
  }

  runs(id: number): boolean {
    return !this.#turns(id);
  }

  term(id: number, value: unknown, neutral: number): unknown {
    const other = typeof value === "bigint" ? BigInt(neutral) : neutral;
    return value !== other && this.#turns(id) ? other : value;
  }

  round(id: number, right: Math["floor"], wrong: Math["floor"], value: number): number {
    return right(value) !== wrong(value) && this.#turns(id) ? wrong(value) : right(value);
  }

  /** @param error what the other rounding adds if the division has a remainder */
  quotient(
    id: number,
    mulDiv: (...operands: number[]) => number,
    error: number,
    ...[a, b, divisor]: [number, number, number]
  ): number {
    const right = mulDiv(a, b, divisor);
    return (BigInt(a) * BigInt(b)) % BigInt(divisor) !== 0n && this.#turns(id) ? right + error : right;
  }

  #turns(id: number): boolean {
    this.#felt[id] = 1;
    return this.on === id;
  }
}
