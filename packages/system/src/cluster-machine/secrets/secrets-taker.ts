// Gives the secrets of a rotation to the servers of this machine while they run.
import { join } from "node:path";
import { renewedGeneration } from "@quorumbook/server-kit";
import type { Taker } from "../shared-values/keeper.ts";
import type { ClusterMachine } from "../join/cluster-machine.ts";
import type { DataFolder } from "../../data-folder/data-folder.ts";
import { installSecrets } from "./install-secrets.ts";

export function secretsTaker(
  folder: DataFolder,
  machine: ClusterMachine | undefined,
  say: (line: string) => void,
): Taker {
  return {
    async take(values) {
      if (await installSecrets(folder, values)) {
        machine?.renewCertificates();
        say("this machine has taken new secrets");
      }
      return [];
    },
    facts: () =>
      machine?.hasAccounts === false
        ? {}
        : { accounts: String(renewedGeneration(join(folder.path, "auth"))) },
  };
}
