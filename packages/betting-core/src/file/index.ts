// The entry for Node, which keeps a book in a file. Only this entry and the one for PostgreSQL have I/O.

export { BookFileError } from "./book-file-error.ts";
export { forgetLostBook } from "./lost-file.ts";
export { type FileBookmaker, type FileBookmakerOptions, openBookmaker } from "./open-bookmaker.ts";
export { restoreBookFile } from "./restore-book-file.ts";
