import { FIRST_MACHINE_VERSION } from "./core/machine-version-codec.ts";
import type { MachineVersions } from "./driver/members/machine-versions.ts";
import { RaftError } from "./errors.ts";

const VERSION_MAX = 999_999_999;

/** @throws RaftError `RAFT_CONFIG_INVALID` unless the versions are positive integers and `min` ≤ `max` */
export function resolveMachineVersions(
  given: { readonly min: number; readonly max: number; readonly initial?: number } | undefined,
): MachineVersions {
  const {
    min,
    max,
    initial = FIRST_MACHINE_VERSION,
  } = given ?? {
    min: FIRST_MACHINE_VERSION,
    max: FIRST_MACHINE_VERSION,
  };
  for (const version of [min, max, initial]) checkedVersion(version);
  if (min > max) throw new RaftError("RAFT_CONFIG_INVALID", "machineVersions: min is above max");
  return { min, max, initial };
}

/** @throws RaftError `RAFT_CONFIG_INVALID` unless it is an integer from 1 to `VERSION_MAX` */
export function checkedVersion(version: number): number {
  if (Number.isSafeInteger(version) && version >= 1 && version <= VERSION_MAX) return version;
  throw new RaftError(
    "RAFT_CONFIG_INVALID",
    `a machine version must be a whole number from 1 to ${VERSION_MAX}, not ${version}`,
  );
}
