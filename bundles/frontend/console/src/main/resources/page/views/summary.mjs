/** Is all well? */

import { element, mark } from '../dom.mjs';
import { Part } from '../part.mjs';
import { answers, isAsWanted, ofDevices, ofFinding, ofHealth, ofNodes, ofQuorum, ofServices } from '../verdict.mjs';
import { entries, isRead } from './log.mjs';

const NEWEST = 8;
const ENOUGH = 100;

function sentence({ kind, text }) {
  return element('p', {}, mark(kind, text));
}

function items(texts) {
  return texts.length > 0 ? [element('ul', {}, ...texts.map(text => element('li', {}, text)))] : [];
}

function findingItem(finding) {
  const { kind, text } = ofFinding(finding);
  return element('li', {}, kind ? mark(kind, text) : text, element('div', { class: 'quiet' }, `Remedy: ${finding.remedy}`));
}

function health(report) {
  const found = report.findings.length > 0 ? [element('ul', {}, ...report.findings.map(findingItem))] : [];
  return [sentence(ofHealth(report)), ...found];
}

function nodes(status) {
  const problems = status.flatMap(({ name, problems: own = [] }) => own.map(({ message }) => `${name}: ${message}`));
  return [sentence(ofNodes(status)), ...items(problems)];
}

function services(status) {
  const others = status.filter(entry => entry.type === 'service' && !isAsWanted(entry));
  return [sentence(ofServices(status)), ...items(others.map(({ status: text, problem }) => problem ? `${text}: ${problem}` : text))];
}

function devices(all) {
  const silent = all.filter(device => answers(device) === false);
  return [sentence(ofDevices(all)), ...items(silent.map(({ device, node, problem }) => `${device} of ${node}: ${problem}`))];
}

function newest(log) {
  return entries(log.filter(entry => !isRead(entry)).slice(0, NEWEST));
}

export const summary = {
  title: 'Summary',
  commands: ['health:doctor', 'pvecm explain', 'ha:status', 'fence:status', `status:log -n ${NEWEST}`],
  parts: client => [
    new Part({ news: true, read: () => client.get('cluster/health'), show: health }),
    new Part({ heading: 'Quorum', read: () => client.get('cluster/quorum/explain'), show: answer => [sentence(ofQuorum(answer))] }),
    new Part({ heading: 'Nodes', read: () => client.get('cluster/status'), show: nodes }),
    new Part({ heading: 'Services', read: () => client.get('cluster/ha/status/current'), show: services }),
    new Part({ heading: 'Fence devices', read: () => client.get('cluster/fence/devices'), show: devices }),
    new Part({ heading: 'Recent log entries', read: () => client.get(`cluster/log?max=${ENOUGH}`), show: newest }),
  ],
};
