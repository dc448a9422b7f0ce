import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import type { GuestResource } from '../../api/resources';
import { DATACENTER, link } from '../../frame/links';
import { Command } from '../../ui/Copy';
import { History, type HistoryChart } from '../../ui/History';
import { Columns, Facts, Section } from '../../ui/Layout';
import { Notice, shareOf, Usage } from '../../ui/Status';
import { bytes, duration, percent, rate } from '../../ui/format';
import { Addresses } from './Addresses';
import { guestCommand, pathOf } from './guest';

const CHARTS: HistoryChart[] = [
  { title: 'CPU', format: percent, columns: { cpu: 'Usage' } },
  { title: 'Memory', format: bytes, columns: { mem: 'Used', maxmem: 'Configured' }, limit: 'maxmem' },
  { title: 'Network', format: rate, columns: { netin: 'Received', netout: 'Sent' } },
  { title: 'Disk I/O', format: rate, columns: { diskread: 'Read', diskwrite: 'Written' } },
];

const HALTS: Record<string, string> = {
  'io-error':
    'The VM has halted, because a disk is full or has failed. It continues by itself when a full storage has space again; after another repair, resume it. Stopping it loses the pending writes.',
  'internal-error': 'The VM has halted, because the hypervisor cannot execute it. Stop it, and start it again.',
  'guest-panicked': 'The VM has halted, because its kernel has panicked. Stop it, and start it again.',
  watchdog: 'The VM has halted, because its watchdog has expired.',
};

export default function GuestSummary({ guest }: { guest: GuestResource }): VNode {
  const known = guest.status !== 'unknown';
  const active = known && guest.status !== 'stopped';
  const config = useQuery<{ description?: string; agent?: string | number }>(known ? `${pathOf(guest)}/config` : null, {
    seconds: 0,
  }).data;
  const notes = config?.description;
  const hasAgent = /(^|,)(enabled=)?(1|on|yes|true)(,|$)/.test(String(config?.agent));
  return (
    <>
      <Section title="Status">
        {!known && <Notice tone="warn">{guest.node} reports no status for this guest. The node may be offline.</Notice>}
        {Object.hasOwn(HALTS, guest.status) && <Notice tone="bad">{HALTS[guest.status]}</Notice>}
        {guest.lock && <Notice tone="info">The guest is locked ({guest.lock}), so most actions are refused.</Notice>}
        <Columns>
          <Facts
            items={{
              Node: <a href={link(['node', guest.node])}>{guest.node}</a>,
              Uptime: active && duration(guest.uptime),
              HA: guest.hastate ? <a href={link(DATACENTER, 'ha')}>{guest.hastate}</a> : 'Not managed',
              Pool: guest.pool && <a href={link(['pool', guest.pool])}>{guest.pool}</a>,
              Addresses: hasAgent && guest.status === 'running' && <Addresses guest={guest} />,
              Tags: guest.tags?.replaceAll(';', ', '),
            }}
          />
          <Facts
            items={{
              Cores: guest.maxcpu,
              CPU: active && guest.cpu !== undefined && <Usage share={guest.cpu} />,
              Memory: guest.maxmem !== undefined && (
                <Usage share={active ? shareOf(guest.mem, guest.maxmem) : undefined} total={guest.maxmem} />
              ),
              'Boot disk': bytes(guest.maxdisk || undefined),
            }}
          />
        </Columns>
        <Command text={guestCommand(guest, 'status')} />
      </Section>
      {notes && (
        <Section title="Notes">
          <p class="lines">{notes}</p>
        </Section>
      )}
      {known && <History path={pathOf(guest)} charts={CHARTS} />}
    </>
  );
}
