// Each of these drops one condition under which an entry may be set aside. test/aside has a story that detects it.
const JUDGE = "driver/aside/judge";
const NODE = "driver/aside/setting-aside";

export const ASIDE_MUTANTS = {
  /** The node goes on with the machine that has thrown. */
  "aside-without-rebuild": [
    [NODE, "await work(); await this.#rebuildThrough(replica.appliedIndex);", "await work();"],
  ],
  /** A member that has not reported is no obstacle. */
  "aside-without-all": [[JUDGE, "return `${member} has not reported the failure`;", "return [];"]],
  /** Only voters are asked. */
  "aside-without-learners": [
    [
      "driver/aside/hearing",
      "latest.configuration.members.map(",
      "latest.configuration.members.filter((m) => m.voter).map(",
    ],
  ],
  /** A member that was removed after the entry is forgotten. */
  "aside-across-members": [[JUDGE, "if (known.membersChanged)", "if (false)"]],
  /** An entry counts although an earlier process may have answered it. */
  "aside-after-restart": [[JUDGE, "if (!theirs.isFresh)", "if (false)"]],
  /** A node offers to set aside what it knows it has answered. */
  "aside-known-answer": [[NODE, "await readApplied(fileSystem, directory);", "0;"]],
  /** The members' releases may differ. */
  "aside-across-releases": [["driver/aside/describe-failure", "a.release === b.release &&", ""]],
  /** The members' errors may differ. */
  "aside-across-errors": [["driver/aside/describe-failure", "a.error === b.error &&", ""]],
  /** The failure need not come again on the rebuilt machine. */
  "aside-unrepeated": [
    [
      NODE,
      "const again = await this.#tryThrough(last);",
      "const again = { index: last, error: new ApplyFailure(cause, last) };",
    ],
  ],
  /** Errors of memory and disk count. */
  "aside-for-environment": [
    ["driver/aside/describe-failure", "if (isOfEnvironment(error)) return undefined;", ""],
  ],
  /** A machine of any version counts, although older members cannot read a verdict. */
  "aside-at-any-version": [
    [NODE, "!this.isHalted && machineVersion >= (this.#aside.fromVersion ?? 1)", "!this.isHalted"],
  ],
  /** A restart forgets the report. */
  "aside-report-forgotten": [[NODE, "await storedFailure(fileSystem, directory);", "undefined;"]],
  /** A starting node applies entries before it has read the verdicts after them. */
  "aside-without-look-ahead": [
    ["driver/aside/apply-gate", "if (deliveredIndex < this.#startIndex) return;", ""],
  ],
  /** An operator overrules a member that has passed the entry. */
  "aside-over-passer": [
    [JUDGE, "passed >= failure.index)", "false)"],
    [JUDGE, "awaitedIn(known).length === 0", "true"],
  ],
  /** An operator does not wait for a member that runs. */
  "aside-over-running": [[JUDGE, "awaitedIn(known).length === 0", "true"]],
  /** There is no limit. */
  "aside-without-limit": [[JUDGE, "if (known.isOverLimit)", "if (false)"]],
  /** A snapshot may have the entry without its verdict. */
  "aside-in-open-snapshot": [[NODE, "&& !this.#verdicts.isOpenAt(index)", ""]],
  /** A copy of the log has entries that may yet be set aside. */
  "aside-after-copy": [[NODE, "this.#gate.isOpen ? this.#host.replica().appliedIndex : 0", "Infinity"]],
} as const;
