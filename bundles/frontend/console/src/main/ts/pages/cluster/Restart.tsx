import type { ComponentChildren, VNode } from 'preact';
import { Buttons } from '../../ui/Layout';
import { TaskLog } from '../../ui/TaskLog';

interface Props {
  upid: string;
  /** Explains the login after the restart. */
  children: ComponentChildren;
}

/** Follows a task that replaces the node's certificate. The browser may then refuse all requests until the page is reloaded. */
export function Restart({ upid, children }: Props): VNode {
  return (
    <>
      <TaskLog upid={upid} />
      <h3>If the checks pass, the node restarts and this page loses its connection</h3>
      <ol class="cluster-list">
        <li>Wait about half a minute, then reload the page.</li>
        <li>The node has a new certificate, so the browser may ask you to accept it.</li>
        <li>{children}</li>
        <li>The task list has the result.</li>
      </ol>
      <Buttons>
        <button type="button" onClick={() => location.reload()}>
          Reload the page
        </button>
      </Buttons>
    </>
  );
}
