// The random choices of a walk. They depend only on the seed.

import { createHash } from "node:crypto";

export class Random {
  #seed;
  #drawCount = 0;

  constructor(seed) {
    this.#seed = seed;
  }

  /** Returns a number that is at least 0 and less than 1. */
  share() {
    this.#drawCount += 1;
    const digest = createHash("sha256").update(`${this.#seed} ${this.#drawCount}`).digest();
    return digest.readUInt32BE() / 2 ** 32;
  }

  /** At least one item must have a weight above 0. */
  pick(items, weightOf = () => 1) {
    const weights = items.map(weightOf);
    let rest = this.share() * weights.reduce((sum, weight) => sum + weight);
    return items.find((_, index) => (rest -= weights[index]) < 0);
  }
}
