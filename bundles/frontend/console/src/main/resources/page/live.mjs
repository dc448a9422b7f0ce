/** When to read again. */

const EVENTS = '/api2/json/cluster/events';
const NAMES = ['all', 'quorum', 'file'];
const AGAIN_MS = 3000;

/** Load, links and the log change without an event. */
const MEASURED_MS = 30_000;

/** Something that runs when it is called, but not twice at a time, and not again before `gapMs` are over. */
export function paced(action, gapMs, later = setTimeout) {
  let busy = false;
  let wanted = false;
  return async function run() {
    wanted = true;
    if (busy) {
      return;
    }
    busy = true;
    wanted = false;
    await Promise.all([action(), new Promise(over => later(over, gapMs))]);
    busy = false;
    if (wanted) {
      run();
    }
  };
}

/** Calls `changed` whenever something may have changed, until the function that it returns is called. */
export function listen(changed) {
  let source;
  let retry;
  const open = () => {
    source = new EventSource(EVENTS);
    NAMES.forEach(name => source.addEventListener(name, changed));
    source.addEventListener('error', () => {
      source.close(); // a browser would give up after some answers
      retry = setTimeout(open, AGAIN_MS);
      changed();
    });
  };
  const measured = setInterval(changed, MEASURED_MS);
  open();
  return () => {
    source.close();
    clearTimeout(retry);
    clearInterval(measured);
  };
}
