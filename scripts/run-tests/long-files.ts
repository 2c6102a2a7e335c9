/** Unit files that compute for seconds even with their smallest budget. `npm test` leaves them to the thorough run. */
export const LONG_FILES: readonly string[] = [
  "packages/betting-core/test/archive/lives.test.ts",
  "packages/betting-core/test/contract/lives.test.ts",
  "packages/betting-core/test/properties/replicas/replicas.test.ts",
  "packages/betting-core/test/unit/sweeps.test.ts",
  "packages/node-server/test/security/lone-admin/lone-admin.test.ts",
  "packages/node-server/test/sharp-customer/sharp-customer.test.ts",
  "packages/raft-store/test/offline/no-silent-loss.test.ts",
  "packages/raft-store/test/simulation/minimise.test.ts",
  "packages/raft-store/test/simulation/simulate.test.ts",
  "packages/web/test/build.test.ts",
  "scripts/test/released-behaviour.test.ts",
  "scripts/test/seed-pool.test.ts",
];
