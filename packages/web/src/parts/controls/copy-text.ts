/** Copies a field's text. Plain HTTP has no `navigator.clipboard`, so there it copies the selection. */
export async function copyText(field: HTMLInputElement | HTMLTextAreaElement | null): Promise<boolean> {
  if (!field) return false;
  if (!window.isSecureContext) {
    field.select();
    // oxlint-disable-next-line typescript/no-deprecated -- a page on plain HTTP has no other way to copy
    return document.execCommand("copy");
  }
  return await navigator.clipboard.writeText(field.value).then(
    () => true,
    () => false,
  );
}
