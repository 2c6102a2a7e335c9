import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { really, world } from "./world.ts";

/** A machine's disk, or a folder that all machines have mounted. */
export class Volume {
  /** The real folder that has its files. */
  readonly root: string;
  readonly device: number;
  /** One that fails answers each call with EIO. One that hangs answers when it works again. */
  state: "works" | "is full" | "fails" | "hangs" = "works";
  /** Each call takes so many times as long. */
  slowness = 1;

  constructor(name: string) {
    this.root = join(world.options.folder, name);
    this.device = crc32(name);
    really(() => mkdirSync(this.root));
  }
}
