import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ApiError, route } from '../api/http';
import { refreshAll } from '../api/query';
import type { Reply } from '../api/routes';
import { get, send } from '../api/session';
import { nodeOfTask, progressOf, stopperOf } from '../api/tasks';
import { Notice, Status } from './Status';

const POLL_MS = 700;
const BATCH_LINES = 1000;

interface TaskState {
  lines: string[];
  /** `OK` or the reason for the failure; undefined while the task runs. */
  exit?: string;
  error?: ApiError;
}

/** Follows a task until it ends. Continues after errors, because a task can outlast a restart of its node. */
function useTask(upid: string): TaskState {
  const [state, setState] = useState<TaskState>({ lines: [] });
  useEffect(() => {
    const path = route`nodes/${nodeOfTask(upid)}/tasks/${upid}`;
    let lines: string[] = [];
    let timer: ReturnType<typeof setTimeout> | undefined;
    let stopped = false;
    const poll = async () => {
      let next: TaskState;
      try {
        const { exitstatus } = await get<Reply<'GET nodes/{node}/tasks/{upid}/status'>>(`${path}/status`);
        const added = await get<Reply<'GET nodes/{node}/tasks/{upid}/log'>>(`${path}/log`, {
          start: lines.length,
          limit: BATCH_LINES,
        });
        lines = [...lines, ...added.map(({ t }) => t)];
        next = { lines, exit: added.length < BATCH_LINES ? exitstatus : undefined };
      } catch (thrown) {
        next = { lines, error: ApiError.of(thrown) };
      }
      if (stopped) {
        return;
      }
      setState(next);
      if (next.exit === undefined) {
        timer = setTimeout(() => void poll(), next.error ? 4 * POLL_MS : POLL_MS);
      } else {
        refreshAll('change');
      }
    };
    void poll();
    return () => {
      stopped = true;
      clearTimeout(timer);
    };
  }, [upid]);
  return state;
}

/** Asks the node to stop a task, and shows a refusal in place. */
function StopButton({ upid }: { upid: string }): VNode {
  const [stopping, setStopping] = useState(false);
  const [refusal, setRefusal] = useState('');
  const stop = async () => {
    setStopping(true);
    setRefusal('');
    try {
      await send({ method: 'DELETE', path: route`nodes/${nodeOfTask(upid)}/tasks/${upid}` });
    } catch (thrown) {
      setStopping(false);
      setRefusal(ApiError.of(thrown).message);
    }
  };
  return (
    <>
      <p>
        <button type="button" class="danger" aria-disabled={stopping} onClick={stopping ? undefined : () => void stop()}>
          {stopping ? 'Stopping the task…' : 'Stop the task'}
        </button>
      </p>
      {refusal && <Notice tone="warn">The task was not stopped: {refusal}</Notice>}
    </>
  );
}

/** The progress, the log and the result of a task. */
export function TaskLog({ upid, onFailure }: { upid: string; onFailure?: () => void }): VNode {
  const { lines, exit, error } = useTask(upid);
  useEffect(() => {
    if (exit !== undefined && exit !== 'OK' && !exit.startsWith('WARNINGS')) {
      onFailure?.();
    }
  }, [exit, onFailure]);
  const log = useRef<HTMLPreElement>(null);
  const following = useRef(true);
  useLayoutEffect(() => {
    if (following.current) {
      log.current?.scrollTo(0, log.current.scrollHeight);
    }
  }, [lines.length]);
  const progress = progressOf(lines);
  const stopper = stopperOf(exit);
  return (
    <>
      <div role="status">
        {exit === undefined && <Status tone="info">The task is running. It continues if you close this dialog.</Status>}
        {exit === 'OK' && <Status tone="good">The task succeeded.</Status>}
        {stopper && <Status tone="warn">The task was stopped by {stopper}.</Status>}
        {exit !== undefined && exit !== 'OK' && !stopper && (
          <Status tone={exit.startsWith('WARNINGS') ? 'warn' : 'bad'}>
            {exit.startsWith('WARNINGS') ? 'The task ended with warnings.' : `The task failed: ${exit}`}
          </Status>
        )}
      </div>
      {exit === undefined &&
        (progress === undefined ? (
          <progress key="unknown" aria-label="Progress" />
        ) : (
          <progress aria-label="Progress" max={100} value={progress} />
        ))}
      {error && <Notice tone="warn">The task's log cannot be read at the moment: {error.message}</Notice>}
      <pre
        ref={log}
        class="log"
        role="log"
        aria-label="Task log"
        tabIndex={0}
        onScroll={({ currentTarget: box }) => (following.current = box.scrollHeight - box.scrollTop - box.clientHeight < 8)}
      >
        {lines.join('\n')}
      </pre>
      {exit === undefined && <StopButton upid={upid} />}
    </>
  );
}
