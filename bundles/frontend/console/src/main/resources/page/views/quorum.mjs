/** Why the cluster may act or not, and what would be if nodes failed. */

import { element, mark, table } from '../dom.mjs';
import { Part } from '../part.mjs';
import { time } from '../text.mjs';
import { ofQuorum } from '../verdict.mjs';

function listed(heading, texts) {
  return texts.length > 0 ? [element('h3', {}, heading), element('ul', {}, ...texts.map(text => element('li', {}, text)))] : [];
}

function explanation(answer) {
  const { kind, text } = ofQuorum(answer);
  return [
    element('p', {}, mark(kind, text)),
    ...(answer.quorate ? [element('p', {}, `${answer.reason}.`)] : []),
    ...listed(answer.quorate ? 'Currently blocked' : 'Blocked without quorum', answer.blocked),
    ...listed('Remedies', answer.remedies),
  ];
}

function votes({ sources, since }) {
  const rows = sources.map(({ name, votes: number, counted, last_proof: proof }) => [
    name, String(number), counted ? mark('good', 'counted') : mark('bad', 'not counted'),
    proof ? `${time(proof.time)}, ${proof.by}` : 'never seen']);
  return [table('Votes', ['Node', 'Votes', 'State', 'Last seen'], rows, 'No node has a vote.'),
    ...(since ? [element('p', { class: 'quiet' }, `Unchanged since ${time(since)}.`)] : [])];
}

function box(name, gone, changed) {
  const change = event => {
    gone[event.target.checked ? 'add' : 'delete'](name);
    changed();
  };
  return element('label', {}, element('input', { type: 'checkbox', id: `without-${name}`, checked: gone.has(name), change }), ` ${name}`);
}

function whatIf(client) {
  const gone = new Set();
  const answer = new Part({
    news: true,
    read: async () => gone.size > 0 && client.get(`cluster/quorum/explain?without=${encodeURIComponent([...gone].join(','))}`),
    show: supposed => supposed ? explanation(supposed) : [element('p', { class: 'quiet' }, 'Select nodes to see the effect of their failure.')],
  });
  const choice = new Part({
    heading: 'What if these nodes failed now?',
    read: () => client.get('cluster/status'),
    show: status => [element('fieldset', {}, element('legend', {}, 'Failed nodes'),
      ...status.filter(entry => entry.type === 'node').map(({ name }) => box(name, gone, () => answer.read())))],
  });
  return [choice, answer];
}

export const quorum = {
  title: 'Quorum',
  commands: ['pvecm explain', 'pvecm explain --without NODE', 'pvecm status'],
  parts: client => [
    new Part({ news: true, read: () => client.get('cluster/quorum/explain'), show: explanation }),
    new Part({ heading: 'Votes', read: () => client.get('cluster/quorum/explain'), show: votes }),
    ...whatIf(client),
  ],
};
