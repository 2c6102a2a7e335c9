/**
 * The address of a route at a book. The book's own address may have a path, which `new URL(path, book)` would drop.
 *
 * @example
 * addressOf("https://example.org/bets", "/api/games"); // https://example.org/bets/api/games
 */
export function addressOf(book: string | URL, path: string): URL {
  const base = new URL(book);
  base.pathname = base.pathname.replace(/\/*$/, "/");
  return new URL(path.replace(/^\/+/, "./"), base);
}
