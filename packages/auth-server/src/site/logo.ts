// The logo is a PNG or WebP picture. SVG can hold scripts, so it is refused.
import { invalidField } from "../http/problem.ts";

const LOGO_BYTES_MAX = 100 * 1024;
const ENCODED = /^(?:data:[^,]*;base64,)?(?<bytes>[\w+/=\s-]+)$/;

/** The bytes decide the type, whatever the sender called it. */
export function pictureTypeOf(picture: Buffer): "image/png" | "image/webp" | undefined {
  const start = picture.toString("latin1", 0, 12);
  if (start.startsWith("\x89PNG\r\n\x1A\n")) return "image/png";
  return start.startsWith("RIFF") && start.slice(8) === "WEBP" ? "image/webp" : undefined;
}

/**
 * @param text a data URL, or base64 alone
 * @throws ProblemError `invalid_request`
 */
export function readLogo(text: string): Buffer {
  const picture = Buffer.from(ENCODED.exec(text)?.groups?.bytes ?? "", "base64");
  if (pictureTypeOf(picture) === undefined)
    throw invalidField("/logo", "must be a PNG or WebP picture, as a data URL or in base64");
  if (picture.length > LOGO_BYTES_MAX) throw invalidField("/logo", "must have at most 100 KB");
  return picture;
}
