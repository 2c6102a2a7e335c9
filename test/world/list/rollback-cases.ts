// The items about rollbacks that the cluster finds without its backup.
import assert from "node:assert/strict";
import { outvoteThirdMachine } from "../site/outvoted.ts";
import { pass } from "../wait.ts";
import { type Case, listAt } from "./case.ts";

export const ROLLBACK_CASES = {
  "accounts-reverted": {
    says: /accept-lost-accounts/,
    async cause({ database, first }) {
      const dump = database.dump();
      await first.must("disable bob");
      await pass(3);
      database.file = dump;
      return (command) => first.must(command);
    },
  },
  "node-fenced": {
    site: { machines: 3 },
    says: /accept-store --discard-missing-entries/,
    async cause(site) {
      const fenced = await outvoteThirdMachine(site);
      return async (command) => {
        await site.first.must(command);
        const item = (await listAt(site.first)).find(({ kind }) => kind === "node-fenced");
        assert.match(item?.details?.join() ?? "", /join --replace/);
        await fenced.stop();
        await site.addMachine(fenced);
      };
    },
  },
} satisfies Record<string, Case>;
