import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { Host } from "../runtime/host.ts";
import { really } from "../runtime/world.ts";

/** An SQLite file on a host of its own stands in for MariaDB. Like any host, it can be cut off or lose its power. */
export class Database extends Host {
  /** The users who may log in. Any password will do. */
  readonly users = new Set(["book"]);
  /** A stopped server refuses connections at once. */
  isStopped = false;
  /** As with a full disk, or `read_only`, it then still answers reads. */
  refusesWrites = false;
  #files = 0;
  /** The real file that it serves. Set it to the result of `dump` to load that. */
  file = this.#newFile();

  url(user = "book"): string {
    return `mysql://${user}:password-of-${user}@${this.address}/book?tls=off`;
  }

  empty(): void {
    this.file = this.#newFile();
  }

  dump(): string {
    const copy = this.#newFile();
    really(() => {
      using database = new DatabaseSync(this.file);
      database.prepare("vacuum into ?").run(copy);
    });
    return copy;
  }

  #newFile(): string {
    return join(this.disk.root, `${++this.#files}.sqlite`);
  }
}
