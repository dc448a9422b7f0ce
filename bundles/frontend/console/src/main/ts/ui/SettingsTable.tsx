import type { ComponentChildren, VNode } from 'preact';
import { Status } from './Status';
import { Table } from './Table';
import type { Values } from './fields';
import { summaryOf, type Setting } from './settings';

interface Props<S> {
  label: string;
  settings: S[];
  config: Values;
  /** The configuration with its pending changes. */
  next?: Values;
  actions: (setting: S) => ComponentChildren;
}

/** One row for each setting, with its value and its pending change. */
export function SettingsTable<S extends Setting>({ label, settings, config, next = config, actions }: Props<S>): VNode {
  const cell = (setting: S) => {
    const [now, later] = [summaryOf(setting, config), summaryOf(setting, next)];
    return (
      <>
        {now || <span class="quiet">{setting.fields[0]?.placeholder ?? 'Not set'}</span>}
        {later !== now && (
          <p>
            <Status tone="warn">After the next start: {later || 'removed'}</Status>
          </p>
        )}
      </>
    );
  };
  return (
    <Table
      label={label}
      rows={settings}
      id={(setting) => setting.label}
      actions={actions}
      columns={[
        { title: 'Setting', cell: (setting) => setting.label },
        { title: 'Value', wrap: true, cell },
      ]}
    />
  );
}
