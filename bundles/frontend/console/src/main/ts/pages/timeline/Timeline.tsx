import type { VNode } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { withQuery } from '../../api/http';
import { useQuery } from '../../api/query';
import { useNodes } from '../../api/resources';
import { here, navigate, parameter } from '../../frame/router';
import { Command } from '../../ui/Copy';
import { Fields } from '../../ui/Form';
import { Buttons, Loaded, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { filled, validate, type Field, type Values } from '../../ui/fields';
import { count, sentence } from '../../ui/format';
import { EventDialog } from './EventDialog';
import { indexOf, timeOf, toneOfEvent, type ClusterEvent, type TimelineReply } from './events';
import { bySeverity, commandOf, filterFields, paramsOf } from './filter';
import './timeline.css';

function FilterForm({ fields, filter }: { fields: Field[]; filter: Values }): VNode {
  const [typed, setTyped] = useState<Values>({});
  const applied = here(filter);
  useEffect(() => setTyped({}), [applied]);
  const values = { ...filter, ...typed };
  return (
    <form
      class="event-filter"
      aria-label="Filter"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        navigate(here(filled(values)));
      }}
    >
      <Fields
        fields={fields}
        values={values}
        errors={validate(fields, filter)}
        onChange={(name, value) => setTyped({ ...typed, [name]: value })}
      />
      <Buttons>
        <button type="submit" class="primary">
          Apply
        </button>
        <a href={here()} onClick={() => setTyped({})}>
          Reset
        </a>
      </Buttons>
    </form>
  );
}

function Events({ reply, filter }: { reply: TimelineReply; filter: Values }): VNode {
  const index = useMemo(() => indexOf(reply), [reply]);
  const selected = parameter('event');
  const opener = (event: ClusterEvent, text: string) => <a href={here({ ...filter, event: event.id })}>{text}</a>;
  const causeOf = (event: ClusterEvent) => {
    const cause = index.get(event.cause);
    return cause && `${cause.event} on ${cause.node}`;
  };
  const columns: Column<ClusterEvent>[] = [
    { title: 'Time', value: timeOf },
    { title: 'Event', value: (event) => event.event, cell: (event) => opener(event, event.event) },
    { title: 'Node', value: (event) => event.node },
    {
      title: 'Severity',
      value: (event) => event.severity,
      cell: (event) => <Status tone={toneOfEvent(event)}>{event.severity}</Status>,
    },
    { title: 'Message', wrap: true, value: (event) => event.message },
    { title: 'Cause', value: causeOf },
  ];
  return (
    <>
      {reply.nodes
        .filter(({ answered, problem }) => !answered || problem)
        .map(({ node, answered, problem }) => (
          <Notice key={node} tone="warn">
            {answered ? 'Some' : 'The'} events of {node} are missing: {sentence(problem)}
          </Notice>
        ))}
      {reply.truncated === 1 && (
        <Notice tone="info">
          Only the newest {count(reply.events.length, 'event')} {reply.events.length === 1 ? 'was' : 'were'} read
          {filter.severity && ', and then filtered by severity'}. For older ones, narrow the filter or read more events.
        </Notice>
      )}
      <Table
        label="Events"
        rows={bySeverity(reply.events, filter.severity).reverse()}
        columns={columns}
        id={({ id }) => id}
        empty="No event matches the filter."
      />
      {selected && <EventDialog key={selected} id={selected} index={index} close={() => navigate(here(filter))} />}
    </>
  );
}

export default function Timeline(): VNode {
  const fields = filterFields(useNodes().map(({ node }) => node));
  const filter = filled(Object.fromEntries(fields.map(({ name }) => [name, parameter(name).trim()])));
  const valid = Object.keys(validate(fields, filter)).length === 0;
  // An age counts from the moment when the filter was applied, so that the request stays the same.
  const applied = JSON.stringify(filter);
  const path = useMemo(
    () => withQuery('cluster/timeline', paramsOf(JSON.parse(applied) as Values, Date.now() / 1000)),
    [applied],
  );
  const query = useQuery<TimelineReply>(valid ? path : null);
  return (
    <Section title="Timeline">
      <FilterForm fields={fields} filter={filter} />
      {valid && <Loaded query={query}>{(reply) => <Events reply={reply} filter={filter} />}</Loaded>}
      {valid && <Command text={commandOf(filter)} />}
    </Section>
  );
}
