// Who is shown the first steps. This is all of them that the first load has.
import { computed } from "@preact/signals";
import { bets, breakUntil, limits, multiples, rules, session } from "../../page/client.ts";
import { isOwnRead } from "../../sync/sync-own.ts";

const isCustomer = computed(() => isOwnRead.value && session.user.value?.role === "bettor");

export const hasBet = computed(() => bets.all.value.length + multiples.all.value.length > 0);

export const isUnverified = computed(
  () => isCustomer.value && rules.value?.verifiedOnly === true && limits.value?.terms?.verified !== true,
);

/** Nobody who is excluded is led towards a bet. They still need verification to withdraw. */
export const hasFirstSteps = computed(
  () =>
    isUnverified.value ||
    (isCustomer.value &&
      !hasBet.value &&
      breakUntil.value === null &&
      (rules.value?.payments === "cashier" || rules.value?.verifiedOnly === true)),
);
