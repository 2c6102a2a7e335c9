/** The browser's time zone, or UTC if it has none. Chrome on some Linux desktops reports `Etc/Unknown`. */
export function ownZone(
  timeZone: string | undefined = new Intl.DateTimeFormat().resolvedOptions().timeZone,
): string {
  return timeZone && timeZone !== "Etc/Unknown" ? timeZone : "UTC";
}
