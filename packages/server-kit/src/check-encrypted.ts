// A server cannot decrypt its backups. But it can see whether a file has the form of age-encryption.org/v1.

const FIRST_LINE = "age-encryption.org/v1\n";
/** The header ends with this line: its authentication code in base64. */
const LAST_LINE = /\n--- [\w+/]{43}\n/;
/** A recipient takes 98 bytes of the header. */
const HEADER_BYTES_MAX = 64 << 10;
const NONCE_BYTES = 16;
const TAG_BYTES = 16;
const CHUNK_BYTES = (64 << 10) + TAG_BYTES;

/**
 * Passes an encrypted file on, and throws instead of ending if it is empty, is something else, or has an impossible
 * length. So whoever stores a file only at its end never stores such a one.
 *
 * @param what names the content in the error
 */
export async function* checkEncrypted(
  data: AsyncIterable<Uint8Array>,
  what: string,
): AsyncGenerator<Uint8Array, void, void> {
  let start = "";
  let bytes = 0;
  for await (const chunk of data) {
    start += Buffer.from(chunk.subarray(0, HEADER_BYTES_MAX - start.length)).toString("latin1");
    bytes += chunk.length;
    yield chunk;
  }
  const last = start.startsWith(FIRST_LINE) ? LAST_LINE.exec(start) : null;
  const payload = last === null ? 0 : bytes - last.index - last[0].length - NONCE_BYTES;
  const lastChunk = ((payload - 1) % CHUNK_BYTES) + 1;
  if (lastChunk <= TAG_BYTES)
    throw new Error(`${what} came as ${bytes} bytes that are not a complete encrypted file`);
}
