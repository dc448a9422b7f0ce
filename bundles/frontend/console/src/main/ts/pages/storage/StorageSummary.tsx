import type { VNode } from 'preact';
import { command } from '../../api/commands';
import { route } from '../../api/http';
import type { StorageResource } from '../../api/resources';
import { Command } from '../../ui/Copy';
import { History, type HistoryChart } from '../../ui/History';
import { Facts, Section } from '../../ui/Layout';
import { Notice, shareOf, Usage } from '../../ui/Status';
import { bytes, yesNo } from '../../ui/format';

const CHARTS: HistoryChart[] = [{ title: 'Usage', format: bytes, columns: { used: 'Used', total: 'Total' } }];

export default function StorageSummary({ storage }: { storage: StorageResource }): VNode {
  return (
    <>
      <Section title="Status">
        {storage.status !== 'available' && (
          <Notice tone="info">
            The node reports no usage for this storage. It is offline, or the storage is not active there.
          </Notice>
        )}
        <Facts
          items={{
            Type: storage.plugintype,
            Shared: yesNo(storage.shared),
            Content: storage.content.replaceAll(',', ', '),
            Usage: storage.maxdisk !== undefined && (
              <Usage share={shareOf(storage.disk, storage.maxdisk)} total={storage.maxdisk} />
            ),
          }}
        />
        <Command text={command(['pvesm', 'status'], { storage: storage.storage })} />
      </Section>
      <History path={route`nodes/${storage.node}/storage/${storage.storage}`} charts={CHARTS} />
    </>
  );
}
