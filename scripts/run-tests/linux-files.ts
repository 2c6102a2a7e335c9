/**
 * Unit files that need Linux: a shell, `/proc`, systemd, the modes of files, or a second address of loopback. `npm test`
 * leaves them out elsewhere.
 */
export const LINUX_FILES: readonly string[] = [
  "packages/node-server/test/archive/archive-folder.test.ts",
  "packages/raft-store/test/files.test.ts",
  "packages/system/test/init/service.test.ts",
  "packages/system/test/join/join-port.test.ts",
  "packages/system/test/join/placement.test.ts",
  "packages/system/test/processes/process-identity.test.ts",
  "scripts/test/run-tests.test.ts",
];

export const isLinux = process.platform === "linux";
