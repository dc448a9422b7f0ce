import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { ClusterLog } from '../pages/activity/ClusterLog';
import { TaskList } from '../pages/activity/TaskList';

const PANELS = { tasks: 'Tasks', log: 'Cluster log' };

/** The latest tasks or log entries, below every page. */
export function Activity(): VNode {
  const [panel, setPanel] = useState(innerWidth >= 800 && innerHeight >= 700 ? 'tasks' : '');
  return (
    <footer class="activity">
      <div class="buttons">
        {Object.entries(PANELS).map(([id, title]) => (
          <button key={id} type="button" aria-expanded={panel === id} onClick={() => setPanel(panel === id ? '' : id)}>
            {title}
          </button>
        ))}
      </div>
      {panel && (
        <div key={panel} class="panel">
          {panel === 'tasks' ? (
            <TaskList label="Recent tasks" path="cluster/tasks" />
          ) : (
            <ClusterLog label="Recent log entries" entries={50} />
          )}
        </div>
      )}
    </footer>
  );
}
