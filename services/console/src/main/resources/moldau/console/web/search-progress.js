/* What the responses of one search add up to. The node reads for a few seconds per request, so a long search has many. */

/** Limits the notes about skipped or undecoded records, since each response may add different ones. */
const GAPS_MAX = 4;

export class SearchProgress {
  responses = 0;
  read = 0;
  #covered = 0;
  #left = 0;
  #gaps = new Set();
  #missing = new Set();
  #remark = '';
  #responsesWithRemark = 0;

  add(page) {
    this.responses++;
    // A response also reads records that find no room in it, and the next one reads them again.
    this.read += Math.min(page.read, page.covered);
    this.#covered += page.covered;
    this.#left = page.left;
    if (page.missing) this.#missing.add(page.missing);
    for (const each of [page.leftOut, page.undecoded].filter(Boolean))
      this.#gaps.add(this.#gaps.size < GAPS_MAX || this.#gaps.has(each) ? each : 'There are more such records.');
    if (page.remarks) {
      this.#remark = page.remarks;
      this.#responsesWithRemark++;
    }
  }

  get percent() {
    return Math.floor((100 * this.#covered) / Math.max(1, this.#covered + this.#left));
  }

  /** Why the condition could not be applied anywhere so far; empty if it could. */
  get remark() {
    return this.#responsesWithRemark === this.responses ? this.#remark : '';
  }

  /** Sentences about what the search has not seen. */
  get gaps() {
    const inPart = this.#remark && !this.remark ? [`In a part of the topic, ${this.#remark}.`] : [];
    return [...this.#missing, ...this.#gaps, ...inPart];
  }
}
