/** The operating system. Any other than `linux`, `darwin` and `win32` gets the rules of POSIX. */
export const SYSTEM = /** @type {string} */ (process.platform);

/** The processor, such as `x64` or `arm64`. */
export const PROCESSOR = /** @type {string} */ (process.arch);

export const isWindows = SYSTEM === "win32";

/** Whether a systemd unit with this machine's paths can be of use. */
export const hasSystemd = SYSTEM === "linux";

/** Whether to try the program `flock` on a folder. Git's shell for Windows has one that cannot use our descriptor. */
export const hasFlock = !isWindows;

/** The C library of Linux, as npm names it. */
export function libcName() {
  const { header } = /** @type {{ header: object }} */ (process.report.getReport());
  return "glibcVersionRuntime" in header ? "glibc" : "musl";
}
