import type { VNode } from 'preact';
import { Dialog } from '../../ui/Dialog';
import { Buttons, Facts } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { count } from '../../ui/format';
import { chainOf, timeOf, toneOfEvent, type ClusterEvent, type EventIndex } from './events';

const MAX_EFFECTS = 100;

function Steps({ label, events, current }: { label: string; events: ClusterEvent[]; current?: ClusterEvent }): VNode {
  return (
    <>
      <h3>{label}</h3>
      <ol class="event-chain" aria-label={label}>
        {events.map((event) => (
          <li key={event.id} aria-current={event === current ? 'step' : undefined}>
            <Status tone={toneOfEvent(event)}>
              {event.event} on {event.node}
            </Status>{' '}
            <span class="quiet">{timeOf(event)}</span>
            <p class="lines">{event.message}</p>
          </li>
        ))}
      </ol>
    </>
  );
}

function Details({ event, index }: { event: ClusterEvent; index: EventIndex }): VNode {
  const { causes, incomplete, effects } = chainOf(event, index);
  const data = Object.entries(event.data).map(
    ([key, value]) => `${key}: ${typeof value === 'string' ? value : JSON.stringify(value)}`,
  );
  return (
    <>
      <Facts
        items={{
          Time: timeOf(event),
          Severity: <Status tone={toneOfEvent(event)}>{event.severity}</Status>,
          Message: event.message,
          'Requested by': event.actor,
          Reason: event.reason,
          Data: data.length > 0 && <code class="lines">{data.join('\n')}</code>,
        }}
      />
      {causes.length > 0 && <Steps label="Chain of causes" events={[...causes, event]} current={event} />}
      {incomplete && <p class="quiet">An earlier cause was not found. It is outside the period, or its node did not respond.</p>}
      {event.cause === '' && <p class="quiet">This event has no known cause.</p>}
      {effects.length > 0 && <Steps label="Effects" events={effects.slice(0, MAX_EFFECTS)} />}
      {effects.length > MAX_EFFECTS && <p class="quiet">And {count(effects.length - MAX_EFFECTS, 'more effect')}.</p>}
    </>
  );
}

/** Shows an event with its causes and effects. */
export function EventDialog({ id, index, close }: { id: string; index: EventIndex; close: () => void }): VNode {
  const event = index.get(id);
  return (
    <Dialog title={event ? `${event.event} on ${event.node}` : 'Event'} onClose={close}>
      {event ? (
        <Details event={event} index={index} />
      ) : (
        <Notice tone="warn">This event is not among those that were read. Select its period, or read more events.</Notice>
      )}
      <Buttons>
        <button type="button" onClick={close}>
          Close
        </button>
      </Buttons>
    </Dialog>
  );
}
