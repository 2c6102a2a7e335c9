// Mixes the hashes that all replicas share with a secret of this process. Otherwise a bettor could craft many keys that
// collide in an index, and slow down every node.

/** A book uses this secret if it is given none. That is safe only with trusted input. */
const KNOWN = Uint32Array.of(0x243f6a88, 0x85a308d3, 0x13198a2e, 0x03707344);

export class Scatter {
  readonly #factors: Int32Array;

  /** @param secret four random words. Each replica has its own, so no outcome may depend on them */
  constructor(secret: Uint32Array = KNOWN) {
    this.#factors = Int32Array.from(secret, (word) => word | 1);
  }

  /**
   * Multiply-shift hashing with secret odd factors (Dietzfelbinger et al. 1997): chosen inputs collide hardly more
   * often than random ones. The first hash gets an extra round, so that the second cannot cancel its bits.
   *
   * @returns signed, 32 bits
   */
  of(hash0: number, hash1: number): number {
    const factors = this.#factors;
    let mixed = Math.imul(hash0, factors[0] as number);
    mixed = Math.imul(mixed ^ (mixed >>> 15), factors[1] as number);
    mixed = Math.imul(mixed ^ (mixed >>> 15) ^ hash1, factors[2] as number);
    return Math.imul(mixed ^ (mixed >>> 15), factors[3] as number);
  }
}
