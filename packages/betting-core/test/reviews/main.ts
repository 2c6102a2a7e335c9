// Prints how many withdrawals of an ordinary month need a review. The limits are in minor units.
//   node packages/betting-core/test/reviews/main.ts [SEED] [PERSON_MAX WEEK_MAX]

import { reviewedMonth } from "./reviewed-month.ts";

const [seed = 1, personMax, weekMax] = process.argv.slice(2).map(Number);
const limits = personMax === undefined || weekMax === undefined ? {} : { personMax, weekMax };
process.stdout.write(`${JSON.stringify(reviewedMonth(limits, seed, 4))}\n`);
