// The clock of the work budget. Wall time would charge a client for the moments in which other processes ran.

/** Milliseconds of CPU that this thread has used. Node before 22.19 only reports the whole process. */
export function cpuMs(): number {
  const { user, system } =
    typeof process.threadCpuUsage === "function" ? process.threadCpuUsage() : process.cpuUsage();
  return (user + system) / 1_000;
}
