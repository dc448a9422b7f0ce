import type { VNode } from 'preact';
import { pvesh, shellCommand } from '../../api/commands';
import { route, withQuery } from '../../api/http';
import type { GuestResource, NodeResource } from '../../api/resources';
import { Command } from '../../ui/Copy';
import { Section } from '../../ui/Layout';
import { ClusterLog } from './ClusterLog';
import { TaskList } from './TaskList';

const ENTRIES = 500;

function Tasks({ title, path, params, id }: { title: string; path: string; params?: { limit: number }; id?: string }): VNode {
  return (
    <Section title={title}>
      <TaskList label="Tasks" path={withQuery(path, params)} id={id} filter />
      <Command text={pvesh({ method: 'GET', path, params })} />
    </Section>
  );
}

export function ClusterTasks(): VNode {
  return <Tasks title="Recent tasks of all nodes" path="cluster/tasks" />;
}

export function NodeTasks({ node }: { node: NodeResource }): VNode {
  return <Tasks title="Tasks" path={route`nodes/${node.node}/tasks`} params={{ limit: ENTRIES }} />;
}

export function GuestTasks({ guest }: { guest: GuestResource }): VNode {
  return <Tasks title="Recent tasks on all nodes" path="cluster/tasks" id={String(guest.vmid)} />;
}

export function LogPage(): VNode {
  return (
    <Section title="Cluster log">
      <ClusterLog label="Log entries" entries={ENTRIES} filter />
      <Command text={shellCommand('status:log', '-n', ENTRIES)} />
    </Section>
  );
}
