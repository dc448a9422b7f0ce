import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { refreshAll } from '../../api/query';
import { send, user } from '../../api/session';
import { Loaded, Loading, Section } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { sentence } from '../../ui/format';
import { usePanelList, type Panel } from './panels';
import { runPanel, type PanelContext, type RunningPanel } from './runner';
import './plugins.css';

const request: PanelContext['request'] = async (method, path, params) => {
  try {
    return await send({ method, path: path.replace(/^\//, ''), params });
  } finally {
    if (method !== 'GET') {
      refreshAll('change');
    }
  }
};

/** `panel` is a new object whenever the console has read the list again, which is when the panel should refresh too. */
function Mounted({ panel }: { panel: Panel }): VNode {
  const element = useRef<HTMLDivElement>(null);
  const running = useRef<RunningPanel | undefined>(undefined);
  const [problem, setProblem] = useState<string | undefined>(undefined);

  useEffect(() => {
    const load = () => import(/* @vite-ignore */ panel.module) as Promise<{ default?: unknown }>;
    running.current = runPanel({ element: element.current, load, report: setProblem, user: user.peek(), request });
    return running.current.stop;
  }, [panel.module]);
  useEffect(() => running.current?.notify(), [panel]);

  return (
    <Section title={panel.title} actions={<span class="quiet lines">{`${panel.plugin} ${panel.version}`}</span>}>
      {problem === undefined && <Loading />}
      {problem && <Notice tone="bad">{sentence(problem)} If this persists after a reload, update or remove the plugin.</Notice>}
      <div key="panel" ref={element} class="plugin-panel" />
    </Section>
  );
}

/** Shows the panel of a plugin, and starts it again when an update has changed its files. */
export function PanelPage({ plugin }: { plugin: string }): VNode {
  return (
    <Loaded query={usePanelList()}>
      {(panels) => {
        const panel = panels.find((one) => one.plugin === plugin);
        return panel ? (
          <Mounted key={panel.module} panel={panel} />
        ) : (
          <Notice tone="warn">
            The panel of {plugin} is not available. The plugin is not active on this node, or you lack the privilege for its
            panel.
          </Notice>
        );
      }}
    </Loaded>
  );
}
