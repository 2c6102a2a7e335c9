import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { really, world } from "./world.ts";
import { WriteCache } from "./write-cache.ts";

/** A machine's disk, or a folder that all machines have mounted. */
export class Volume {
  /** The real folder that has its files. */
  readonly root: string;
  readonly device: number;
  /** One that fails answers each call with EIO. One that hangs answers when it works again. */
  state: "works" | "is full" | "fails" | "hangs" = "works";
  /** Decides for each call whether it fails with EIO. */
  failsNow: (() => boolean) | undefined;
  /** Each call takes so many times as long. */
  slowness = 1;
  /** Only a machine's own disk has one. A mounted folder is on a server that keeps its power. */
  readonly cache: WriteCache | undefined;

  constructor(name: string, { isLocal = false } = {}) {
    this.root = join(world.options.folder, name);
    this.device = crc32(name);
    really(() => mkdirSync(this.root));
    this.cache = isLocal ? really(() => new WriteCache(`${this.root}.removed`)) : undefined;
  }
}
