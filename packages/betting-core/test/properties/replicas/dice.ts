import { Random } from "../../support/random.ts";

export class Dice extends Random {
  /** From `min` to `max`, both included. */
  between(min: number, max: number): number {
    return min + this.below(max - min + 1);
  }

  percent(share: number): boolean {
    return this.fraction() * 100 < share;
  }

  /** Returns the fields in that share of calls, to be spread. */
  sometimes<Fields extends object>(share: number, fields: Fields): Partial<Fields> {
    return this.percent(share) ? fields : {};
  }

  weighted<Item>(items: readonly (readonly [weight: number, item: Item])[]): Item {
    let left = this.fraction() * items.reduce((sum, [weight]) => sum + weight, 0);
    return items.find(([weight]) => (left -= weight) < 0)![1];
  }
}
