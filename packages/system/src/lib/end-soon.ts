const LEFTOVERS_MS = 200;

/**
 * Ends the process, even if a socket, a timer or a call to a folder that hangs would keep it.
 *
 * @param waitsForOutput false for a server, whose output nobody may be reading
 */
export function endSoon({ waitsForOutput = true } = {}): void {
  const isUnsent = (): boolean => process.stdout.writableLength + process.stderr.writableLength > 0;
  setTimeout(() => (waitsForOutput && isUnsent() ? endSoon() : process.exit()), LEFTOVERS_MS).unref();
}
