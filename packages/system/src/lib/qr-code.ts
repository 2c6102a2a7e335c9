import { renderUnicodeCompact } from "uqr";

/** The lines of a QR code. Its light parts are printed, so a terminal that can is set to white on black. */
export function qrCode(text: string, hasColours = process.stdout.isTTY): string[] {
  const lines = renderUnicodeCompact(text, { border: 2 }).split("\n");
  return hasColours ? lines.map((line) => `\u001B[97;40m${line}\u001B[0m`) : lines;
}
