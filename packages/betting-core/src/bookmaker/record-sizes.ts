// A snapshot grows with the book, so it is split into values that a database can both write and read.

/** Readers do not depend on these, so tests can lower them. */
export const BYTES_MAX = {
  /** A record of a `BookStorage`. It fits the common limits of 16 MiB for a packet, a blob or a document. */
  record: 8 << 20,
  /** A blob in a book's file. SQLite's own limit is 1 GB. */
  blob: 256 << 20,
};
