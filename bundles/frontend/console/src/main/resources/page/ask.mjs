/** A question before something is done. */

import { element, fill, mark } from './dom.mjs';

/**
 * Opens it. `run` does it; if that is refused, the dialog stays and says why. `command` tells, once more after each change of a
 * field, what does the same in the shell.
 */
export function ask({ question, fields = [], command, label, run }) {
  const shell = element('code');
  const problem = element('p', { role: 'alert' });
  const button = element('button', { type: 'submit', class: 'main' }, label);
  const tell = () => fill(shell, command());
  const dialog = element('dialog', { 'aria-labelledby': 'question', close: () => dialog.remove() },
    element('form', { submit, change: tell },
      element('h2', { id: 'question' }, question),
      ...fields,
      element('p', { class: 'quiet' }, 'Shell command: ', shell),
      problem,
      element('p', { class: 'buttons' }, button, element('button', { type: 'button', click: () => dialog.close() }, 'Cancel'))));

  async function submit(event) {
    event.preventDefault();
    button.disabled = true;
    try {
      await run();
      dialog.close();
    } catch (refusal) {
      fill(problem, mark('bad', refusal.message));
      button.disabled = false;
    }
  }

  tell();
  document.body.append(dialog);
  dialog.showModal();
}
