/** A part of a view: it reads something, and shows it. */

import { Unreachable } from './client.mjs';
import { element, fill, mark } from './dom.mjs';

export class Part {
  #read;
  #show;
  #region;
  #answer;
  #turn = 0;

  /**
   * `read` asks the API, `show` makes elements of the answer. `controls` stand above them and stay; what is `news` is read out by
   * a screen reader when it changes.
   */
  constructor({ heading, controls = [], read, show, news = false }) {
    this.#read = read;
    this.#show = show;
    this.#region = element('div', { 'aria-live': news && 'polite' }, element('p', { class: 'quiet' }, '…'));
    this.element = element('section', { 'aria-label': heading ?? false },
      ...(heading ? [element('h2', {}, heading)] : []), ...controls, this.#region);
  }

  /** Reads, and shows it unless it was read again meanwhile. Returns the problem if there was no answer: then what there is stays. */
  async read() {
    const turn = ++this.#turn;
    try {
      const answer = await this.#read();
      if (turn === this.#turn) {
        this.#answer = answer;
        this.show();
      }
    } catch (problem) {
      if (problem instanceof Unreachable) {
        return problem;
      }
      if (turn === this.#turn) {
        fill(this.#region, element('p', {}, mark('bad', problem.message)));
      }
    }
    return undefined;
  }

  /** Shows what was read last. */
  show() {
    if (this.#answer !== undefined) {
      fill(this.#region, ...this.#show(this.#answer));
    }
  }
}
