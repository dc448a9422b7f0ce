/** The reply of `/cluster/timeline`, and the chains of causes in it. */

import type { ElementOf, Reply } from '../../api/routes';
import type { Tone } from '../../ui/Status';
import { time } from '../../ui/format';

export type ClusterEvent = ElementOf<TimelineReply['events']>;
export type TimelineReply = Reply<'GET cluster/timeline'>;
export type EventIndex = Map<string, ClusterEvent>;

export interface Chain {
  /** From the first known cause to the direct one. */
  causes: ClusterEvent[];
  /** Whether the first of these has a cause that the reply lacks. */
  incomplete: boolean;
  /** The direct and indirect effects, each directly after its cause or that cause's other effects. */
  effects: ClusterEvent[];
}

export function indexOf({ causes, events }: TimelineReply): EventIndex {
  return new Map([...causes, ...events].map((event) => [event.id, event]));
}

/** Follows the causes and effects of an event. Plugins can name any cause, so there may be cycles. */
export function chainOf(event: ClusterEvent, index: EventIndex): Chain {
  const seen = new Set([event.id]);
  const causes: ClusterEvent[] = [];
  for (let cause = index.get(event.cause); cause && !seen.has(cause.id); cause = index.get(cause.cause)) {
    seen.add(cause.id);
    causes.unshift(cause);
  }
  const byCause = new Map<string, ClusterEvent[]>();
  for (const one of index.values()) {
    if (!seen.has(one.id)) {
      byCause
        .set(one.cause, byCause.get(one.cause) ?? [])
        .get(one.cause)
        ?.push(one);
    }
  }
  const effects: ClusterEvent[] = [];
  const pending = [event];
  for (let next = pending.pop(); next; next = pending.pop()) {
    effects.push(next);
    pending.push(...(byCause.get(next.id) ?? []).reverse());
  }
  const first = causes[0] ?? event;
  return { causes, incomplete: first.cause !== '' && !index.has(first.cause), effects: effects.slice(1) };
}

export function toneOfEvent({ severity }: ClusterEvent): Tone {
  return severity === 'error' ? 'bad' : severity === 'warning' ? 'warn' : 'quiet';
}

/** Formats the event's time in the browser's time zone, with milliseconds. */
export function timeOf(event: ClusterEvent): string {
  const millis = Date.parse(event.time);
  return `${time(Math.floor(millis / 1000))}.${String(millis % 1000).padStart(3, '0')}`;
}
