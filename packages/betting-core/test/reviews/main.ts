// Prints how many withdrawals of an ordinary month need a review. The limits are in minor units.
//   node packages/betting-core/test/reviews/main.ts [SEED] [PERSON_MAX WEEK_MAX]
//
// The month has 1 000 honest customers and 30 000 slips. The median single is 10.00, and customers pay in when they
// lack a stake. About once a week, each one who has more than 100.00 and more than ten usual stakes withdraws, and
// keeps half of the higher of the two. Staff approve on the next morning. With seed 1, 97.7 % of 392 withdrawals needed
// no review, and staff got 0.3 reviews a day.

import { reviewedMonth } from "./reviewed-month.ts";

const [seed = 1, personMax, weekMax] = process.argv.slice(2).map(Number);
const limits = personMax === undefined || weekMax === undefined ? {} : { personMax, weekMax };
process.stdout.write(`${JSON.stringify(reviewedMonth(limits, seed, 4))}\n`);
