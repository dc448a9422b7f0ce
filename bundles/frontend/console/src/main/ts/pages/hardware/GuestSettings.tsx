import type { VNode } from 'preact';
import { Action } from '../../ui/Action';
import { SettingsTable } from '../../ui/SettingsTable';
import { formOf, keysOf, updateOf } from '../../ui/settings';
import { titleOf } from '../guest/guest';
import { DriveActions } from './DriveActions';
import { changing, type Configuration, type GuestSetting } from './configuration';

function Remove({ config, setting, name }: { config: Configuration; setting: GuestSetting; name: string }): VNode {
  const deletes = name.startsWith('unused');
  const detaches = setting.area === 'Disk' && !deletes;
  const label = detaches ? 'Detach' : 'Remove';
  return (
    <Action
      label={label}
      title={`${label} ${name} from ${titleOf(config.guest)}`}
      kind="danger"
      {...changing(config, setting.area, () => ({ delete: name }))}
    >
      {deletes && <p>The volume {config.next[name]} and its data are deleted permanently.</p>}
      {detaches && <p>The data is kept. A volume that belongs to this guest becomes an unused disk.</p>}
    </Action>
  );
}

/** A table of settings, with the actions that change them. */
export function GuestSettings({ config, settings }: { config: Configuration; settings: GuestSetting[] }): VNode {
  const { guest, current, next } = config;
  const actions = (setting: GuestSetting) => {
    const { label, area, fields, removable } = setting;
    const keys = keysOf(setting);
    const pending = keys.filter((key) => current[key] !== next[key]).join(',');
    const isRemoved = removable !== undefined && removable in current && !(removable in next);
    return (
      <>
        {!isRemoved && fields.some(({ disabled }) => !disabled) && (
          <Action
            label="Edit"
            title={`${label} of ${titleOf(guest)}`}
            confirm="Save"
            {...formOf(setting, next)}
            {...changing(config, area, (values) => updateOf(setting, next, values))}
          />
        )}
        {!pending && <DriveActions config={config} name={keys[0]!} />}
        {!pending && removable && removable in next && <Remove config={config} setting={setting} name={removable} />}
        {pending && (
          <Action
            label="Revert"
            title={`Revert the pending change of ${pending}`}
            {...changing(config, area, () => ({ revert: pending }))}
          />
        )}
      </>
    );
  };
  return <SettingsTable label="Settings" settings={settings} config={current} next={next} actions={actions} />;
}
