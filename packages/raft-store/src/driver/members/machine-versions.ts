import { decodeMachineVersion } from "../../core/machine-version-codec.ts";
import { RaftError } from "../../errors.ts";

/** The machine versions that this program supports, and the initial version of a new cluster. */
export interface MachineVersions {
  readonly min: number;
  readonly max: number;
  readonly initial: number;
}

/** The version that the log has switched the machine to. Only goes up. */
export class MachineVersion {
  readonly #supported: MachineVersions;
  #current: number;

  constructor(supported: MachineVersions) {
    this.#supported = supported;
    this.#current = supported.initial;
  }

  get current(): number {
    return this.#current;
  }

  /** Adopts a snapshot's version, and checks it before the machine reads the snapshot. */
  restored(version: number): void {
    this.#current = version;
    this.check();
  }

  /** Adopts the version in the log's first entry, overriding `initial`. Returns whether the version has changed. */
  begun(data: Uint8Array): boolean {
    const version = decodeMachineVersion(data);
    const isOther = version !== this.#current;
    this.#current = version;
    return isOther;
  }

  /** A `version` entry is applied. Returns whether the version has changed. */
  switched(data: Uint8Array): boolean {
    const version = decodeMachineVersion(data);
    if (version <= this.#current) return false;
    this.#current = version;
    this.check();
    return true;
  }

  /** @throws RaftError `RAFT_UPGRADE_REQUIRED` unless this program supports the log's version */
  check(): void {
    const { min, max } = this.#supported;
    if (this.#current >= min && this.#current <= max) return;
    const which = this.#current > max ? "a newer" : "an older";
    throw new RaftError(
      "RAFT_UPGRADE_REQUIRED",
      `the log is at version ${this.#current} of the machine, this program supports ${min} to ${max}: ` +
        `start this node with ${which} program`,
    );
  }
}
