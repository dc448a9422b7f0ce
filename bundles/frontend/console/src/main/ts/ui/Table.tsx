import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import { compareText } from '../api/resources';
import { Buttons } from './Layout';
import { count, matches } from './format';

type Value = string | number | undefined;

export interface Column<T> {
  title: string;
  /** The value by which the column is sorted and filtered. It is also shown, unless the column has `cell`. */
  value?: (row: T) => Value;
  cell?: (row: T) => ComponentChildren;
  /** Whether long text may wrap. */
  wrap?: boolean;
}

interface Props<T> {
  /** The table's name for screen readers. */
  label: string;
  rows: T[];
  columns: Column<T>[];
  id: (row: T) => string | number;
  /** The text for a table without rows. */
  empty?: string;
  /** Whether to offer a filter; a function returns further text that it matches. */
  filter?: boolean | ((row: T) => string);
  /** Buttons at the end of each row. */
  actions?: (row: T) => ComponentChildren;
}

interface Order {
  title: string;
  descending: boolean;
}

const PAGE_ROWS = 100;

/** Missing values come last in both directions. */
function sorted<T>(rows: T[], value: (row: T) => Value, descending: boolean): T[] {
  const compare = (a: Value, b: Value) => {
    if (a === undefined || b === undefined) {
      return Number(a === undefined) - Number(b === undefined);
    }
    const order = typeof a === 'number' && typeof b === 'number' ? a - b : compareText(String(a), String(b));
    return descending ? -order : order;
  };
  return rows
    .map((row) => ({ row, key: value(row) }))
    .sort((a, b) => compare(a.key, b.key))
    .map(({ row }) => row);
}

function Heading({ title, order, onSort }: { title: string; order?: Order; onSort?: (order: Order) => void }): VNode {
  const own = order?.title === title ? order : undefined;
  return (
    <th scope="col" aria-sort={own && (own.descending ? 'descending' : 'ascending')}>
      {onSort ? (
        <button type="button" onClick={() => onSort({ title, descending: own?.descending === false })}>
          {title}
        </button>
      ) : (
        title
      )}
    </th>
  );
}

/** A table that can be sorted and filtered, in pages of 100 rows. */
export function Table<T>({ label, rows, columns, id, empty = 'None.', filter, actions }: Props<T>): VNode {
  const [order, setOrder] = useState<Order | undefined>(undefined);
  const [search, setSearch] = useState('');
  const [wantedPage, setPage] = useState(0);

  const textOf = (row: T) =>
    [
      ...columns.map(({ value }) => value?.(row)).filter((value) => typeof value === 'string'),
      typeof filter === 'function' ? filter(row) : '',
    ].join(' ');
  const found = search ? rows.filter((row) => matches(textOf(row), search)) : rows;
  const value = columns.find(({ title }) => title === order?.title)?.value;
  const ordered = order && value ? sorted(found, value, order.descending) : found;
  const pages = Math.ceil(ordered.length / PAGE_ROWS);
  const page = Math.max(0, Math.min(wantedPage, pages - 1));

  return (
    <>
      {(filter || pages > 1) && (
        <Buttons>
          {filter && (
            <input
              type="search"
              aria-label={`Filter ${label.toLowerCase()}`}
              placeholder="Filter"
              value={search}
              onInput={(event) => setSearch(event.currentTarget.value)}
            />
          )}
          <span class="quiet">
            {count(ordered.length, 'row')}
            {pages > 1 && `, page ${page + 1} of ${pages}`}
          </span>
          {pages > 1 && (
            <>
              <button type="button" class="small" disabled={page === 0} onClick={() => setPage(page - 1)}>
                Previous
              </button>
              <button type="button" class="small" disabled={page === pages - 1} onClick={() => setPage(page + 1)}>
                Next
              </button>
            </>
          )}
        </Buttons>
      )}
      {ordered.length === 0 ? (
        <p class="quiet">{rows.length === 0 ? empty : 'No row matches the filter.'}</p>
      ) : (
        <div class={actions ? 'table with-actions' : 'table'} role="group" aria-label={label} tabIndex={0}>
          <table aria-label={label}>
            <thead>
              <tr>
                {columns.map(({ title, value }) => (
                  <Heading key={title} title={title} order={order} onSort={value && setOrder} />
                ))}
                {actions && <Heading title="Actions" />}
              </tr>
            </thead>
            <tbody>
              {ordered.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS).map((row) => (
                <tr key={id(row)}>
                  {columns.map(({ title, value, cell, wrap }) => (
                    <td key={title} data-title={title} class={wrap ? 'wrap' : undefined}>
                      {cell ? cell(row) : value?.(row) === '' ? null : value?.(row)}
                    </td>
                  ))}
                  {actions && (
                    <td>
                      <Buttons>{actions(row)}</Buttons>
                    </td>
                  )}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </>
  );
}
