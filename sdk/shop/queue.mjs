/**
 * A priority queue on a binary heap. Items of equal rank leave in the order in which they came.
 * @template T
 */
export class Queue {
  /** @type {{ item: T, rank: number, turn: number }[]} */
  #heap = [];
  #turns = 0;

  /**
   * @param {T} item
   * @param {number} rank
   */
  add(item, rank) {
    let at = this.#heap.push({ item, rank, turn: this.#turns++ }) - 1;
    while (at > 0 && this.#lift(at)) at = (at - 1) >> 1;
  }

  /**
   * Removes the item of the lowest rank, if that is below `limit`.
   * @param {number} limit
   */
  takeBelow(limit) {
    const [first, last] = [this.#heap[0], this.#heap.at(-1)];
    if (!first || !last || !(first.rank < limit)) return undefined;
    this.#heap[0] = last;
    this.#heap.pop();
    for (let child = 1; ; child = 2 * child + 1) {
      if (this.#precedes(child + 1, child)) child++;
      if (!this.#lift(child)) return first.item;
    }
  }

  /**
   * @param {number} one
   * @param {number} other
   */
  #precedes(one, other) {
    const [a, b] = [this.#heap[one], this.#heap[other]];
    return a && b && (a.rank - b.rank || a.turn - b.turn) < 0;
  }

  /**
   * Swaps an entry with its parent if it comes first, and says whether it did.
   * @param {number} at
   */
  #lift(at) {
    const above = (at - 1) >> 1;
    const [child, parent] = [this.#heap[at], this.#heap[above]];
    if (!child || !parent || !this.#precedes(at, above)) return false;
    this.#heap[above] = child;
    this.#heap[at] = parent;
    return true;
  }
}
